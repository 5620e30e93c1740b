import {
  awaitQuorum,
  cannot,
  colouredByValue,
  defineWhyNot,
  describeMissing,
  describeObstacles,
  describeValues,
  explainClientWait,
  explainWait,
  formatCount,
  formatList,
  formatPreview,
  type MessageStyle,
  majorityOf,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
  type QuorumMeter,
  resultText,
} from '../../../kit/internal.ts';
import { nameServedKeys } from '../../families/stores/served-keys.ts';
import { matchIndexOf } from '../../raft/algorithm/embedded.ts';
import { multiRaftNode } from '../algorithm/multi-raft.ts';
import { byStart, formatRange, REPLICATION_FACTOR, type Route } from '../algorithm/ranges.ts';
import {
  type Entry,
  type Envelope,
  formatProposal,
  groupsLedBy,
  type Message,
  routeFor,
  type Server,
} from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';

/** Returns the elections and commits for which the server's replicas lack a majority. */
const pendingQuorums = ({ rafts, self }: Server): readonly QuorumMeter[] =>
  [...rafts].flatMap(([group, raft]) => {
    const { atLeast: needed, of } = raft.configuration.quorum;
    const quorum = { needed, of, total: of.length };
    if (raft.role === 'candidate')
      return { ...quorum, label: `${group} election`, noun: 'votes', have: raft.votesGranted };
    const next: Entry | undefined = raft.log.at(raft.commitIndex);
    if (raft.role !== 'leader' || next === undefined) return [];
    return {
      ...quorum,
      label: `${group} ${formatProposal(next.proposal)}`,
      noun: 'ACKs',
      have: of.filter((id) => id === self.id || matchIndexOf(raft, id) > raft.commitIndex),
    };
  });

/** Returns the value that selects a group's colour. G3.1 is coloured like G4, so it differs from its parent. */
export const colourKey = (group: string): string =>
  `G${group
    .slice(1)
    .split('.')
    .reduce((sum, part) => sum + Number(part), 0)}`;

/** Describes a server. Its cells are its replicas, filled where it leads. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = multiRaftNode.of(state);
  const led = groupsLedBy(server);
  const shards = [...server.shards.values()].sort(byStart);
  const values = new Map(shards.flatMap(({ store }) => [...store.values]));
  const passiveRole = shards.length === 0 ? 'Gateway' : 'Follower';
  return nodeDescription({
    role:
      led.length === 0
        ? passiveRole
        : `Leads ${led.length === 1 ? led[0] : formatCount(led.length, 'group')}`,

    belief: `hosts ${formatCount(shards.length, 'replica')}${led.length === 0 ? '' : ` and believes it leads ${formatList(led)}`}`,
    ...describeValues(values),
    stores: Object.fromEntries(values),
    log: shards.map(({ range: { group } }, index) => ({
      index: index + 1,
      epoch: server.rafts.get(group)?.currentTerm ?? 0,
      label: group,
      value: colourKey(group),
      committed: led.includes(group),
    })),
    groups: [...server.rafts].map(([name, { currentTerm, role }]) => ({
      name,
      epoch: currentTerm,
      leads: role === 'leader',
    })),
    quorums: pendingQuorums(server),
    fields: {
      groups: shards.length,
      ...Object.fromEntries(
        shards.map(({ applied, range }) => {
          const raft = server.rafts.get(range.group);
          return [
            range.group,
            raft
              ? `${formatRange(range)}, ${raft.role} in term ${raft.currentTerm}, applied ${applied} of ${raft.log.length}`
              : null,
          ];
        }),
      ),
      routes: server.routes.map(({ leader, range }) => `${range.group} → ${leader}`).join(', '),
    },
  });
};

const raftStyle = ({ group, message }: Envelope): MessageStyle => {
  switch (message.type) {
    case 'appendEntries': {
      const last: Entry | undefined = message.entries.at(-1);
      return last === undefined
        ? ['heartbeat', `${group} heartbeat`]
        : ['data', `${group} Append ${formatProposal(last.proposal)}`];
    }
    case 'appendEntriesResponse':
      return message.success
        ? ['acknowledgement', `${group} ack ${message.matchIndex}`]
        : ['refusal', `${group} reject`];
    case 'requestVoteResponse':
      return message.voteGranted
        ? ['acknowledgement', `${group} vote granted`]
        : ['refusal', `${group} vote denied`];
    default:
      return ['vote', `${group} RequestVote`];
  }
};

/** Labels a message and colours it by its group. */
export const describeMessage = colouredByValue<Message>(
  messageDescriber<Message>({
    raft: raftStyle,
    heartbeats: ({ envelopes }) => [
      'heartbeat',
      `${envelopes[0]?.message.type === 'appendEntries' ? 'heartbeat' : 'ack'} ${formatPreview(
        envelopes.map(({ group }) => group),
        2,
      )}`,
    ],
    forward: ({ group, proposal }) => ['data', `${formatProposal(proposal)} for ${group}`],
    split: ({ group, key }) => ['data', `${group} split at ${key}`],
    result: ({ result }) => ['acknowledgement', `result ${resultText(result)}`],
    rejected: ({ reason, route }) => [
      'refusal',
      route === null
        ? reason
        : `${reason}: try ${reason === 'not leader' ? route.leader : route.range.group}`,
    ],
  }),
  (message) => ('group' in message ? colourKey(message.group) : undefined),
);

/** Reports which groups have a majority on one side of a partition. */
export const describePart: Protocol['describePart'] = (size, total, live = [], _rulesOff, keys) => {
  const servers = live.map(multiRaftNode.of);
  const needed = majorityOf(REPLICATION_FACTOR);
  const hasQuorum = ({ range }: Route): boolean =>
    servers.filter(({ self }) => range.members.includes(self.id)).length >= needed;
  // A split keeps its members, so even a stale cache lists every placement.
  const available = servers[0]?.routes.map(hasQuorum) ?? [size >= needed, total - size < needed];
  if (!available.includes(false))
    return { text: 'can serve every range', brief: 'all ranges', able: true };
  return available.includes(true)
    ? nameServedKeys(
        { text: 'can serve only some ranges', brief: 'some ranges', able: 'partly' },
        'serve',
        keys,
        (key) => servers.some((server) => hasQuorum(routeFor(server, key))),
      )
    : { ...cannot('serve any range'), brief: 'no quorum', able: false };
};

/** Explains an event, or returns null for a routine one. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({
    text: 'restarts as a follower in each group on its disk',
    citation: cite('Raft §5.2'),
  }),
});

/** Explains the quorums and leaders that a server is waiting for. */
export const whyNot = defineWhyNot(multiRaftNode.read, (server, around) => [
  ...pendingQuorums(server).map((quorum) => ({
    ...explainWait(
      `Why has ${quorum.label} not completed?`,
      describeMissing('a majority of the group', quorum, around) ||
        'the leader must first commit an entry from its own term',
    ),
    ...awaitQuorum(`a majority for ${quorum.label}`, quorum, around),
  })),
  ...[...server.forwarded].map(
    ([
      client,
      {
        route: { leader, range },
      },
    ]) => ({
      ...explainClientWait(
        client,
        `Why has ${around.id} not replied to ${client}?`,
        `the request needs a leader of ${range.group} and a majority of ${formatList(range.members)}`,
        leader === around.id
          ? ''
          : `it was sent to ${leader}, and ${describeObstacles([leader], around)}`,
      ),
      statement: `for the leader of ${range.group} to answer ${client}`,
      peers: [leader],
    }),
  ),
]);
