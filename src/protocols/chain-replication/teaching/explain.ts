import {
  channelAckStyle,
  commandText,
  describeItems,
  formatTruncatedList,
  inKeyOrder,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { chainNode } from '../algorithm/chain-replication.ts';
import { initialChain, type Message, type Neighbour, type Server } from '../algorithm/state.ts';
import { lastSequenceNumber, newestVersion, type Update, versionsOf } from '../algorithm/store.ts';
import { cite, rules } from '../paper.ts';

const chainText = (chain: readonly string[]): string => chain.join(' → ') || 'none';

/** Returns the paper's Sent list: forwarded updates that the tail has not acknowledged. */
export const sentList = ({ committed, copy }: Pick<Server, 'committed' | 'copy'>) =>
  copy.history.filter(({ sn }) => sn > committed);

/** Returns the role that a server believes it has. */
export const roleOf = ({ predecessor, role, successor }: Server): string => {
  if (role !== 'server') return role === 'master' ? 'Master' : 'Joining';
  if (predecessor.node === null) return successor.node === null ? 'Head and tail' : 'Head';
  return successor.node === null ? 'Tail' : 'Middle';
};

const beliefOf = (server: Server): string => {
  const { predecessor, role, successor, word } = server;
  if (role === 'master') return `monitors the chain ${chainText(word.chain)}`;
  if (role === 'joining')
    return predecessor.node === null
      ? 'is waiting for the master to add it to the chain'
      : `is waiting for a state transfer from ${predecessor.node}`;
  const to = successor.node === null ? 'replies to clients' : `forwards them to ${successor.node}`;
  return predecessor.node === null
    ? `orders updates and ${to}`
    : `receives updates from ${predecessor.node} and ${to}`;
};

const versionsText = ({ committed, copy }: Server, key: string): string =>
  versionsOf(copy, key, committed)
    .map(({ sn, value }) => `${value ?? 'nothing'}${sn > committed ? ' (dirty)' : ''}`)
    .join(', ');

const neighbourText = ({ node, since }: Neighbour): string =>
  `${node ?? 'none'}, since configuration ${since}`;

/** Describes a node for the stage and the inspector. */
export const describeNode = (state: NodeState) => {
  const server = chainNode.of(state);
  const { committed, copy, order, predecessor, role, successor, word } = server;
  const epoch = word.configuration;
  const belief = beliefOf(server);
  if (role === 'master')
    return nodeDescription({
      epoch,
      role: 'Master',
      belief,
      value: word.chain.join('→'),
      // The master stores no data, so it is excluded from convergence checks.
      replica: undefined,
      fields: {
        chain: chainText(word.chain),
        'not caught up':
          order.members.flatMap(({ id, isReady }) => (isReady ? [] : [id])).join(', ') || 'none',
      },
    });
  const keys = inKeyOrder(copy.versions).map(([key]) => key);
  const newest = keys.map((key) => [key, newestVersion(copy, key).value] as const);
  const sent = sentList(server);
  return nodeDescription({
    epoch,
    belief,
    role: roleOf(server),
    leads: role === 'server' && predecessor.node === null,
    servesReads: role === 'server' && successor.node === null,
    // Chain members do not vote, so only joining servers have a membership status.
    ...(role === 'joining' ? { standing: 'joining' } : {}),
    log: copy.history.map(({ configuration, operation, sn }) => ({
      index: sn,
      epoch: configuration,
      label: commandText(operation),
      committed: sn <= committed,
    })),
    logLength: lastSequenceNumber(copy),
    committedLength: committed,
    ...describeItems(newest.map(([key, value]) => `${key}=${value ?? '–'}`)),
    replica: newest,
    fields: {
      predecessor: neighbourText(predecessor),
      successor: neighbourText(successor),
      'committed up to': committed,
      'Sent list': sent.map(({ operation }) => commandText(operation)).join(', ') || 'nothing',
      versions: keys.map((key) => `${key}: ${versionsText(server, key)}`).join('; ') || 'none',
    },
  });
};

const epochsOf = (updates: readonly Update[]): readonly number[] =>
  updates.map(({ configuration }) => configuration);

const labelMessage = messageDescriber<Message>(
  {
    update: ({ update }) => [
      'data',
      `UPDATE ${commandText(update.operation)}`,
      update.configuration,
    ],
    catchUp: ({ updates, whole }) =>
      whole === null
        ? [
            'data',
            `CATCH-UP ${
              formatTruncatedList(
                updates.map(({ operation }) => commandText(operation)),
                1,
              ) || '(empty)'
            }`,
            ...epochsOf(updates),
          ]
        : ['data', 'CATCH-UP snapshot', ...epochsOf(whole.history)],
    ack: ({ sn }) => ['acknowledgement', `ACK #${sn}`],
    received: channelAckStyle,
    alive: ({ last }) => ['heartbeat', `HEARTBEAT #${last}`],
    goOn: () => ['heartbeat', 'LEASE'],
    newPredecessor: ({ joins, neighbour: { node } }) => [
      'commit',
      node === null ? 'BECOME HEAD' : joins ? `JOIN after ${node}` : `PREDECESSOR ${node}`,
    ],
    newSuccessor: ({ last, neighbour: { node } }) => [
      'commit',
      node === null ? 'BECOME TAIL' : `SUCCESSOR ${node}${last === null ? '' : ` at #${last}`}`,
    ],
    versionQuery: ({ key }) => ['vote', `VERSION-QUERY ${key}`],
    versionReply: ({ sn }) => ['acknowledgement', `VERSION #${sn}`],
  },
  (message) => {
    switch (message.type) {
      case 'update':
        return message.update.configuration;
      case 'goOn':
      case 'newPredecessor':
      case 'newSuccessor':
        return message.word.configuration;
      default:
        return null;
    }
  },
);

/** Labels a message. Transport acknowledgements are routine, unlike the protocol's own ACK. */
export const describeMessage: Protocol['describeMessage'] = (message) =>
  message.type === 'received'
    ? { ...labelMessage(message), isRoutine: true }
    : labelMessage(message);

/**
 * Describes one side of a partition. It needs the master and one complete replica, although an
 * intact chain can still commit writes without the master.
 */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  const nodes = live.map((state) => chainNode.of(state));
  const serving = nodes.filter(({ role }) => role === 'server');
  // Without node states, assume that the master is on the majority side.
  const hasMaster =
    live.length === 0 ? size > total / 2 : nodes.some(({ role }) => role === 'master');
  if (hasMaster) {
    return live.length === 0 || serving.length > 0
      ? { text: 'can read and write', brief: 'available', able: true }
      : { text: 'has the master but no replica', brief: 'no data', able: false };
  }
  const newest = Math.max(...serving.map(({ word }) => word.configuration));
  const chain = serving.find(({ word }) => word.configuration === newest)?.word.chain ?? [];
  const isWhole =
    chain.length > 0 && chain.every((id) => serving.some(({ self }) => self.id === id));
  return isWhole
    ? { text: 'can write; reads need the master', brief: 'can write', able: 'partly' }
    : { text: 'unavailable without the master', brief: 'no master', able: false };
};

/** Narrates an event. */
export const narrate = narrator(rules, cite, {
  onRestart: ({ after }) => {
    const server = chainNode.read(after);
    if (server === null) return null;
    const { id, peers } = server.self;
    const text =
      initialChain(id, peers).master === id
        ? 'restarts and loads the chain configuration from disk'
        : 'restarts and asks the master to add it to the chain';
    return { text, citation: cite('extending a chain') };
  },
});
