import {
  defineNode,
  defineProtocol,
  holdsUnder,
  messageDescriber,
  nodeDescription,
  nonByzantineFaults,
  seconds,
} from '../../../kit/internal.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import type { NodeSnapshot } from '../../../kit/protocol/invariant.ts';
import type { NodeState } from '../../../sim/run/record.ts';
import type { Lab, LabRequirement } from '../../lab.ts';
import { type ServerProblem, serverInvariant } from '../server-invariant.ts';
import { repeatLines } from '../story-lines.ts';
import {
  type CrdtReplica,
  countOf,
  itemsOf,
  replicaText,
  serverWith,
  type Types,
} from './server.ts';
import { texts } from './task.ts';

const replicaOf = ({ context }: NodeState): CrdtReplica => context as CrdtReplica;

const wrongCount = ({
  id,
  state: { counter, updates },
}: NodeSnapshot<CrdtReplica>): ServerProblem | null => {
  const up = updates.filter(({ amount }) => amount === 1).length;
  const down = updates.filter(({ amount }) => amount === -1).length;
  return countOf(counter) === up - down
    ? null
    : [
        'Counter does not match its updates',
        `${id} has seen ${formatCount(up, 'increment')} and ${formatCount(down, 'decrement')}, but its counter is ${countOf(counter)}.`,
      ];
};

const wrongItem = ({
  id,
  state: { set, updates },
}: NodeSnapshot<CrdtReplica>): ServerProblem | null => {
  const gone = new Set(updates.flatMap(({ removes = [] }) => removes));
  const due = updates.flatMap(({ adds, tag }) => (adds === undefined || gone.has(tag) ? [] : adds));
  const items = itemsOf(set);
  const lost = due.find((item) => !items.includes(item));
  if (lost !== undefined)
    return [
      'An added item was lost',
      `${id} has lost “${lost}”, although it has seen an addition that nobody removed.`,
    ];
  const extra = items.find((item) => !due.includes(item));
  return extra === undefined
    ? null
    : [
        'A removed item is still there',
        `${id} has “${extra}”, although every addition of it that ${id} has seen was removed.`,
      ];
};

const staysSmall: LabRequirement = ({ records }) => {
  for (const { after, atMicros, index, node } of records) {
    if (after === null || !node?.startsWith('n')) continue;
    const { added, removed } = replicaOf(after).set;
    const lists = Object.entries({ added: added.map(({ tag }) => tag), removed });
    const [name, tags] = lists.find(([, each]) => new Set(each).size < each.length) ?? [];
    if (tags === undefined) continue;
    const sentence = `${node}’s list ${name} has ${formatCount(tags.length, 'entry', 'entries')} for ${formatCount(new Set(tags).size, 'addition')}, so it repeats some tags.`;
    return { sentence, atMicros, atEvent: index };
  }
  return null;
};

const stories = `
# playground: Playground (ends 30 s)
Three servers share a counter and a set. Partition them, update both sides, and heal.
with nodes 3, c1 c2 increment increment decrement addItem addItem removeItem on milk eggs every 700 ms to 1400 ms, first random

# concurrent: Updates on two servers (ends 600 ms)
with nodes 3
10 ms  c1 increment to n1, c2 increment to n2
100 ms c1 addItem milk to n1, c2 addItem eggs to n2
expect safe

# repeated: The same state arrives again (ends 1 s)
with nodes 3
10 ms  c1 increment to n1
expect safe

# decrement: A decrement (ends 1 s)
with nodes 3
10 ms  c1 increment to n1
500 ms c1 decrement to n2
expect safe

# removed: An old state arrives after a removal (ends 1.6 s)
with nodes 3
10 ms  c1 addItem milk to n1
500 ms c1 removeItem milk to n2
790 ms delay state from n3 to n2 by 600 ms
expect safe

# add-wins: An addition is concurrent with a removal (ends 1.8 s)
with nodes 3
10 ms  c1 addItem milk to n1
500 ms partition n1 c1 | n2 n3 c2
550 ms c1 removeItem milk to n1, c2 addItem milk to n2
1 s    heal
expect safe

# small: The state stays small (ends 1.4 s)
with nodes 3
10 ms  c1 addItem milk to n1, c2 addItem eggs to n2
500 ms c1 removeItem eggs to n3
expect safe

# six: Six servers make different numbers of updates (ends 1.7 s)
with nodes 6
${repeatLines(6, (index) => `10 ms c${index + 1} addItem item${index + 1} to n${index + 1}${`, c${index + 1} increment to n${index + 1}`.repeat(index + 1)}`)}
${repeatLines(6, (index) => `500 ms c${index + 1} decrement to n${index + 1}, c${index + 1} removeItem item${((index + 1) % 3) + 4} to n${index + 1}`)}
expect safe

# tenth: A server makes its tenth update (ends 1.7 s)
with nodes 3
10 ms  c1 addItem milk to n1${', c1 increment to n1'.repeat(9)}, c2 addItem tea to n2${', c2 decrement to n2'.repeat(9)}
500 ms c1 addItem eggs to n1, c1 increment to n1, c1 removeItem eggs to n1, c2 addItem jam to n2, c2 decrement to n2, c2 removeItem tea to n2
expect safe

# many: A server misses over 100 removals (ends 3.7 s)
with nodes 3, c1 prefers n1, c2 prefers n1, c3 prefers n2, c1 c2 c3 addItem addItem removeItem on milk eggs every 25 ms from 600 ms until 2.7 s, latency 10 ms
10 ms  c1 addItem milk to n1, c3 addItem tea to n2
500 ms isolate n3, c3 removeItem tea to n2
2.9 s  heal
expect safe
`;

/** A PN-counter and an observed-remove set, with the student's merge functions. */
export const lab: Lab = {
  id: 'crdt-merge',
  title: 'Merging CRDTs',
  ...texts,
  build: (program, id) =>
    defineProtocol<Types>({
      id,
      title: 'CRDTs with your merge',
      node: defineNode<Types>({ id, ...serverWith(program) }),
      stories,
      clients: {
        operations: ['increment()', 'decrement()', 'addItem(key)', 'removeItem(key)'],
        namedOperations: [
          { label: 'Increment', kind: 'increment()' },
          { label: 'Add', kind: 'addItem(key)', key: 'milk' },
          { label: 'Remove', kind: 'removeItem(key)', key: 'milk' },
          { label: 'Decrement', kind: 'decrement()' },
        ],
        settings: () => ({ attempts: 1 }),
      },
      cluster: { sizes: { choices: [3, 5], minimum: 2, maximum: 9 } },
      replicas: { content: (state) => replicaText(replicaOf(state)) },
      invariants: [
        serverInvariant<CrdtReplica>(
          'counter-is-exact',
          'A server’s counter reflects each update that it has seen exactly once.',
          wrongCount,
        ),
        serverInvariant<CrdtReplica>(
          'set-is-exact',
          'A server’s set has the items with an addition that it has seen and that no removal observed.',
          wrongItem,
        ),
      ],
      guarantees: [holdsUnder('convergence', nonByzantineFaults)],
      presentation: {
        describeNode: (state) => {
          const replica = replicaOf(state);
          const { counter, set } = replica;
          return nodeDescription({
            role: 'Replica',
            belief: `has ${replicaText(replica)}`,
            value: replicaText(replica),
            fields: { counter: JSON.stringify(counter), set: JSON.stringify(set) },
          });
        },
        describeMessage: messageDescriber<Types['message']>({
          state: (message) => ['data', replicaText(message)],
        }),
      },
    }),
  sizes: [2, 3, 4, 5, 6],
  checks: [
    { story: 'concurrent', title: 'Keeps the updates of both servers', kind: 'scenario' },
    { story: 'repeated', title: 'Counts a repeated state once', kind: 'scenario' },
    { story: 'decrement', title: 'Spreads a decrement', kind: 'scenario' },
    { story: 'removed', title: 'Does not bring back a removed item', kind: 'scenario' },
    {
      story: 'add-wins',
      title: 'Lets an addition win over a concurrent removal',
      kind: 'scenario',
    },
    {
      story: 'six',
      title: 'Merges the updates of six servers',
      kind: 'scenario',
      requires: [staysSmall],
    },
    { story: 'tenth', title: 'Compares totals and tags of ten and more', kind: 'scenario' },
    { story: 'many', title: 'Keeps every removal for a server that missed it', kind: 'scenario' },
    {
      story: 'small',
      skill: 'efficiency',
      title: 'Stores no tag twice',
      kind: 'budget',
      requires: [staysSmall],
    },
  ],
  search: {
    runs: 1_000,
    bounds: {
      interventions: 30,
      variety: {
        nodes: [2, 3, 3, 3, 4, 5],
        warmUpOperations: 36,
        outageMicros: seconds(3),
        lateCopies: true,
      },
    },
  },
};
