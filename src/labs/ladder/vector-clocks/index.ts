import {
  defineNode,
  defineProtocol,
  holdsUnder,
  messageDescriber,
  nodeDescription,
  nonByzantineFaults,
  type ServerState,
  seconds,
} from '../../../kit/internal.ts';
import type { NodeSnapshot } from '../../../kit/protocol/invariant.ts';
import type { NodeState } from '../../../sim/run/record.ts';
import { serverIds } from '../../../sim/world/nodes.ts';
import type { Lab, LabRequirement } from '../../lab.ts';
import { type ServerProblem, serverInvariant } from '../server-invariant.ts';
import { repeatLines } from '../story-lines.ts';
import { clockText, type Post, serverWith, type Types } from './server.ts';
import { texts } from './task.ts';

type State = ServerState<Types>;

const stateOf = ({ context }: NodeState): State => context as State;

const valuesOf = (posts: readonly Post[]): string => posts.map(({ value }) => value).join(', ');

const disorderAt = ({ id, state }: NodeSnapshot<State>): ServerProblem | null => {
  const seen = new Set<string>();
  for (const post of state.delivered) {
    const start = `${id} delivered “${post.value}” ${clockText(post.timestamp)} from ${post.sender}`;
    if (seen.has(post.id)) return ['One message delivered twice', `${start} twice.`];
    const missing = post.follows.find((each) => !seen.has(each));
    if (missing !== undefined) {
      const [sender, number] = missing.split('.');
      return [
        'Effect delivered before its cause',
        `${start} before message ${number} of ${sender}, which ${post.sender} had already delivered.`,
      ];
    }
    seen.add(post.id);
  }
  return null;
};

const nothingWaits: LabRequirement = ({ records, scenario, world }) => {
  for (const id of serverIds(scenario)) {
    const { clock, waiting } = stateOf(world.node(id).state);
    const [post] = waiting;
    const arrival = [...records].findLast(
      ({ after, before, node }) => node === id && after !== before,
    );
    if (post === undefined || arrival === undefined) continue;
    const sentence = `${id} has received every message, but never delivers “${post.value}” ${clockText(post.timestamp)} from ${post.sender}: its clock is ${clockText(clock)}.`;
    return { sentence, atMicros: arrival.atMicros, atEvent: arrival.index };
  }
  return null;
};

/** One server's question is slow on its way to a third, and the answer of a second overtakes it. */
const overtaking = (round: number): string => {
  const [first, second, third] = [0, 1 + (round >= 6 ? 2 : 0), 2].map(
    (step) => `n${((round + step) % 6) + 1}`,
  );
  const start = 200 * round;
  return `${start} ms delay post from ${first} to ${third} by 120 ms, c1 broadcast question${round} to ${first}
${start + 50} ms c2 broadcast answer${round} to ${second}`;
};

const stories = `
# playground: Playground (ends 30 s)
Three servers broadcast messages. Delay or drop one, and see which others have to wait.
with nodes 3, c1 c2 broadcast on x every 600 ms to 1200 ms, first random, latency 10 ms to 60 ms

# delivers: Delivers a message (ends 300 ms)
with nodes 3
10 ms   c1 broadcast hello to n1
100 ms  c1 broadcast again to n1
expect causal-order

# reply: A reply overtakes the question (ends 350 ms)
with nodes 3
0 ms    link n1>n3 latency 200 ms
10 ms   c1 broadcast question to n1
100 ms  c2 broadcast answer to n2
expect causal-order

# fifo: One sender’s messages swap (ends 350 ms)
with nodes 3
0 ms    delay post from n1 to n3 by 200 ms
10 ms   c1 broadcast first to n1
100 ms  c1 broadcast second to n1
expect causal-order

# duplicate: A message arrives twice (ends 300 ms)
with nodes 3
0 ms    duplicate post from n1 to n2
10 ms   c1 broadcast once to n1
expect causal-order

# concurrent: Two servers broadcast at once (ends 350 ms)
with nodes 3
10 ms   c1 broadcast left to n1, c2 broadcast right to n2
100 ms  c1 broadcast left-again to n1, c2 broadcast right-again to n2
200 ms  c1 broadcast both to n3
expect causal-order

# prompt: Five busy servers (ends 3 s)
with nodes 5, c1 c2 c3 broadcast on x every 50 ms to 150 ms until 1 s, first random, latency 5 ms to 150 ms
expect causal-order

# every-entry: A reply overtakes a question from each of six servers (ends 2.6 s)
with nodes 6
${repeatLines(12, overtaking)}
expect causal-order

# tenth: A server’s tenth message is overtaken (ends 1.2 s)
with nodes 4
0 ms    ${Array.from({ length: 9 }, (_, index) => `c1 broadcast m${index + 1} to n1`).join(', ')}
420 ms  delay post from n1 to n4 by 300 ms, c1 broadcast m10 to n1
480 ms  c2 broadcast answer to n2
540 ms  c1 broadcast m11 to n1
expect causal-order

# old-duplicate: A copy arrives after later messages (ends 800 ms)
with nodes 2, latency 10 ms
10 ms   c1 broadcast first to n1
25 ms   duplicate n1>n2#1, delay n1>n2#1+1 by 300 ms
100 ms  c1 broadcast second to n1, c1 broadcast third to n1
500 ms  c1 broadcast fourth to n1, c2 broadcast answer to n2
expect causal-order
`;

const check = (story: string, title: string, kind: 'scenario' | 'budget' = 'scenario') => ({
  story,
  title,
  kind,
  requires: [nothingWaits],
});

/** Causal broadcast, with the student's delivery test and merge. */
export const lab: Lab = {
  id: 'vector-clocks',
  title: 'Vector clocks',
  ...texts,
  build: (program, id) =>
    defineProtocol<Types>({
      id,
      title: 'Causal broadcast with your clocks',
      node: defineNode<Types>({ id, ...serverWith(program) }),
      stories,
      clients: { operations: ['broadcast(value)'], settings: () => ({ attempts: 1 }) },
      cluster: { sizes: { choices: [3, 5], minimum: 2, maximum: 9 } },
      replicas: {
        content: (state) =>
          stateOf(state)
            .delivered.map(({ id }) => id)
            .sort(),
        convergesWithin: () => seconds(1.5),
      },
      invariants: [
        serverInvariant(
          'causal-order',
          'A server delivers a message at most once, and only after all that its sender had delivered.',
          disorderAt,
        ),
      ],
      guarantees: [holdsUnder('convergence', nonByzantineFaults)],
      presentation: {
        describeNode: (state) => {
          const { clock, delivered, waiting } = stateOf(state);
          return nodeDescription({
            role: waiting.length === 0 ? 'Server' : `${waiting.length} waiting`,
            belief: `has delivered ${delivered.length} and holds back ${waiting.length}`,
            value: clockText(clock),
            fields: {
              clock: clockText(clock),
              delivered: valuesOf(delivered),
              waiting: valuesOf(waiting),
            },
          });
        },
        describeMessage: messageDescriber<Types['message']>({
          post: ({ post }) => ['data', `${post.value} ${clockText(post.timestamp)}`],
          have: () => ['heartbeat', 'repair'],
        }),
      },
    }),
  sizes: [2, 3, 4, 5, 6],
  keyChecks: ['reply', 'fifo'],
  checks: [
    check('delivers', 'Delivers messages that arrive in order'),
    check('reply', 'Holds back a reply that overtakes the question'),
    check('fifo', 'Keeps one sender’s messages in order'),
    check('duplicate', 'Delivers a duplicate only once'),
    check('concurrent', 'Delivers concurrent messages'),
    check('every-entry', 'Waits for a missing message of any server'),
    check('tenth', 'Compares entries of ten and more'),
    check('old-duplicate', 'Does not deliver an old message again'),
    check('prompt', 'Delivers everything among five busy servers', 'budget'),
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
