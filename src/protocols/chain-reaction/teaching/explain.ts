import {
  chainTopology,
  colouredByValue,
  defineWhyNot,
  describeObstacles,
  explainClientWait,
  explainWait,
  formatCount,
  formatList,
  formatTruncatedList,
  lastCells,
  messageDescriber,
  narrator,
  nodeDescription,
  operationText,
  type Protocol,
  type Topology,
  type TopologyInput,
} from '../../../kit/internal.ts';
import { formatVersion } from '../../families/causal/data-centres.ts';
import { explainBacklog } from '../../families/causal/presentation.ts';
import { describeVersionedStore, formatWrite } from '../../families/causal/store.ts';
import { serverNode } from '../algorithm/server.ts';
import {
  chainOf,
  checks,
  isStable,
  type Message,
  originalChainOf,
  tailOf,
} from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';

const MAX_LISTED = 4;

/** Describes a server. Its log cells are filled once it knows that the write is stable. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = serverNode.of(state);
  const held = [...server.puts.values(), ...server.waiting].map(formatWrite);
  const log = lastCells(server.log, (write) => ({
    epoch: write.time,
    label: formatWrite(write),
    value: formatWrite(write),
    committed: isStable(server, write),
  }));
  return nodeDescription({
    ...describeVersionedStore(server),
    log,
    committedLength: server.log.length - log.filter(({ committed }) => !committed).length,
    role: held.length > 0 ? 'Holding a write' : 'Replica',
    ...(held.length > 0 ? { tone: 'active' } : {}),
    belief: `stores ${formatCount(server.store.size, 'key')}`,
    fields: {
      'chain positions':
        [...server.store.keys()]
          .map((key) => `${key}: ${chainOf(server, key).indexOf(server.self.id) + 1}`)
          .join(', ') || 'none',
      held: formatTruncatedList(held, MAX_LISTED) || 'none',
    },
  });
};

/** Returns the chain of the most recently used key in each data centre. */
export const topology = ({ latestKey, servers }: TopologyInput): Topology => {
  const key = latestKey ?? 'x';
  const chains = servers.flatMap(({ id, state }) => {
    const chain = originalChainOf(serverNode.of(state), key).filter((member) =>
      servers.some((server) => server.id === member && server.status !== 'removed'),
    );
    return chain[0] === id ? [chain] : [];
  });
  return {
    kind: 'graph',
    isDirected: true,
    edges: chains.flatMap((chain) => chainTopology(chain).edges),
    roles: Object.fromEntries(
      chains.flatMap((chain) => [
        [chain.at(-1), `Tail of ${key}`],
        [chain[0], `Head of ${key}`],
      ]),
    ),
  };
};

/** Labels a message, colouring it by the write that it carries. */
export const describeMessage = colouredByValue<Message>(
  messageDescriber<Message>({
    put: (put) => ['data', `PUT ${formatWrite(put)}`],
    propagate: ({ write }) => ['data', `PROPAGATE ${formatWrite(write)}`],
    remoteUpdate: ({ write }) => ['data', `REMOTE ${formatWrite(write)}`],
    stable: ({ version }) => ['commit', `STABLE ${formatVersion(version)}`],
    get: ({ key }) => ['vote', `GET ${key}`],
    value: ({ index, write }) => [
      'acknowledgement',
      write === null ? 'no value' : `${formatWrite(write)}, index ${index}`,
    ],
    forward: ({ original }) => ['data', operationText(original.operation)],
    depCheck: ({ version }) => ['vote', `STABLE? ${formatVersion(version)}`],
    depDone: ({ version }) => ['acknowledgement', `STABLE ${formatVersion(version)}`],
    ack: () => ['heartbeat', 'ACK'],
  }),
  (message) => {
    const write = message.type === 'put' ? message : 'write' in message && message.write;
    return write ? formatWrite(write) : undefined;
  },
);

/** Explains an event. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts from disk and resumes its place in each chain' }),
});

/** Explains held writes, pending reads and unacknowledged propagation. */
export const whyNot = defineWhyNot(serverNode.read, (server, around) => [
  ...[...server.puts.values(), ...server.waiting].slice(0, MAX_LISTED).map((write) => {
    const reasons = checks
      .unmet(server, write.dependencies)
      .map(
        (version) =>
          `it depends on ${formatVersion(version)}, which is not known to have reached its tail ${tailOf(server, version.key)}`,
      );
    return {
      ...explainWait(
        `Why is ${around.id} holding ${formatWrite(write)}?`,
        ...(reasons.length > 0 ? reasons : [`an earlier write of ${write.key} is still held`]),
      ),
      statement: `for the writes that precede ${formatWrite(write)}`,
    };
  }),
  ...[...server.reads].map(([client, { key, replicas }]) => ({
    ...explainClientWait(
      client,
      `Why has ${around.id} not replied to ${client}?`,
      `${client} may read ${key} only at ${formatList(replicas)}, and ${describeObstacles(replicas, around)}`,
    ),
    statement: `for a replica’s value of ${key}`,
    peers: replicas,
  })),
  ...explainBacklog(server, around),
]);
