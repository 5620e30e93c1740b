import {
  awaitQuorum,
  colouredByValue,
  defineWhyNot,
  describeMissing,
  describeObstacles,
  describeValues,
  explainWait,
  formatList,
  formatPreview,
  lazyNodeDescription,
  messageDescriber,
  type NodeDescription,
  type NodeId,
  type NodeState,
  narrator,
  type Protocol,
  type QuorumMeter,
} from '../../../kit/internal.ts';
import { fastQuorums } from '../../families/agreement/fast-quorums.ts';
import { describeQuorumSide } from '../../families/agreement/reporting.ts';
import { contains, formatCommand, formatHistory, hasPrefix } from '../algorithm/history.ts';
import { generalizedPaxosNode } from '../algorithm/node.ts';
import {
  firstUnlearned,
  leaderOf,
  type Message,
  quorumsOf,
  type Server,
  type Vote,
} from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';

/** Returns the known votes of the ballot in which a server last voted, by acceptor. */
const currentVotes = ({ self, vote, votes }: Server): readonly (readonly [NodeId, Vote])[] =>
  Object.entries({ ...votes, [self.id]: vote }).filter(
    ([, { instance, ballot }]) => instance === vote.instance && ballot === vote.ballot,
  );

/** Returns the leader's promises, or else the support for the first unlearned command of the vote. */
const metersOf = (server: Server): readonly QuorumMeter[] => {
  const { self, promises, promised, vote, learned } = server;
  const total = self.peers.length + 1;
  if (promises !== null)
    return [
      { label: 'promises', have: [...promises.keys()], needed: quorumsOf(server).classic, total },
    ];
  const entry = vote.history.find(({ command }) => !contains(learned, command));
  if (entry === undefined || promised > vote.ballot) return [];
  const have = currentVotes(server)
    .filter(([, { history }]) => hasPrefix(history, entry))
    .map(([id]) => id);
  return [
    {
      label: formatCommand(entry.command),
      noun: 'votes',
      have,
      needed: quorumsOf(server)[vote.kind],
      total,
    },
  ];
};

/** Describes a server. Its log is its vote, in the order in which it appended the commands. */
export const describeNode = (state: NodeState): NodeDescription => {
  const server = generalizedPaxosNode.of(state);
  const { self, promised, vote, learned, highestSeen } = server;
  const leads = server.leading !== null || (highestSeen === 0 && leaderOf(server, 0) === self.id);
  const belief =
    promised > vote.ballot
      ? `has promised ballot ${promised}`
      : `votes in ${vote.kind} ballot ${vote.ballot}`;
  return lazyNodeDescription(
    { role: leads ? 'Leader' : 'Acceptor', leads, epoch: promised, belief },
    () => ({
      ...describeValues(server.store.values),
      log: vote.history.map((entry, index) => {
        const label = formatCommand(entry.command);
        return {
          index: index + 1,
          epoch: vote.ballot,
          label,
          value: label,
          committed: hasPrefix(learned, entry),
        };
      }),
      quorums: metersOf(server),
      fields: {
        checkpoints: server.instance - 1,
        promised,
        vote: formatHistory(vote.history),
        learned: formatHistory(learned),
      },
    }),
  );
};

/** Lists commuting commands in key order, so that equal histories have equal labels. */
const inKeyOrder = (history: Vote['history']): Vote['history'] => {
  const keyOf = ({ command }: Vote['history'][number]): string => command.operation?.key ?? '~';
  return history.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
};

const labelOf = (name: string, { history: whole }: Vote): string => {
  const history = [...whole.slice(0, -2), ...inKeyOrder(whole.slice(-2))];
  const label = `${name} ${formatHistory(history, 2)}`;
  return label.length <= 22 ? label : `${name} ${formatHistory(history, 1)}`;
};

export const describeMessage = colouredByValue<Message>(
  messageDescriber<Message>(
    {
      propose: ({ commands }) => [
        'data',
        `PROPOSE ${formatPreview(commands.map(formatCommand), 1)}`,
      ],
      prepare: ({ ballot }) => ['vote', `PREPARE ${ballot}`],
      promise: ({ vote }) => ['acknowledgement', labelOf('PROMISE', vote)],
      accept: (vote) => ['data', labelOf('ACCEPT', vote)],
      accepted: (vote) => ['acknowledgement', labelOf('VOTE', vote)],
      nack: ({ ballot }) => ['refusal', `NACK, promised ${ballot}`],
      fetch: () => ['vote', 'FETCH checkpoint'],
      snapshot: ({ instance }) => ['commit', `SNAPSHOT ${instance - 1}`],
    },
    (message) => ('ballot' in message ? message.ballot : null),
  ),
  (message) => {
    const last =
      message.type === 'accepted' ? inKeyOrder(message.history.slice(-2)).at(-1) : undefined;
    return last && formatCommand(last.command);
  },
);

/** Reports whether one side of a partition has a classic quorum. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  const { classic } = fastQuorums(
    total,
    generalizedPaxosNode.read(live[0] ?? null)?.self.parameters.quorums,
  );
  return describeQuorumSide(size >= classic, 'choose commands');
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and recovers its checkpoint, promise and vote from disk' }),
});

/** Explains why a command has not been learned. */
export const whyNot = defineWhyNot(generalizedPaxosNode.read, (server, around) => {
  const command = firstUnlearned(server);
  if (command === undefined) return [];
  const question = `Why has ${around.id} not learned ${formatCommand(command)}?`;
  const [meter] = metersOf(server);
  if (meter === undefined)
    return [
      {
        ...explainWait(
          question,
          `it is waiting for a history from ${leaderOf(server, server.promised)}, the leader of ballot ${server.promised}`,
        ),
        statement: 'for the leader’s history',
        peers: [leaderOf(server, server.promised)],
      },
    ];
  if (server.promises !== null)
    return [
      {
        ...explainWait(
          question,
          describeMissing('phase 1', { ...meter, of: around.others }, around),
        ),
        ...awaitQuorum('promises', meter, around),
      },
    ];
  const dissenters = currentVotes(server)
    .filter(([id, { history }]) => !meter.have.includes(id) && contains(history, command))
    .map(([id]) => id);
  return [
    {
      ...explainWait(
        question,
        `${meter.label} needs ${meter.needed} votes that agree on its predecessors, and has ${meter.have.length}`,
        dissenters.length > 0 ? `${formatList(dissenters)} voted for a different order` : '',
        describeObstacles(
          around.others.filter((id) => !meter.have.includes(id) && !dissenters.includes(id)),
          around,
        ),
      ),
      ...awaitQuorum(`matching votes on ${formatCommand(command)}`, meter, around),
    },
  ];
});
