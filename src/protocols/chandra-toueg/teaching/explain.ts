import {
  awaitQuorum,
  colouredByValue,
  defineWhyNot,
  describeLog,
  describeMissing,
  describeObstacles,
  describeValues,
  explainWait,
  formatDuration,
  inKeyOrder,
  inNodeOrder,
  lazyNodeDescription,
  majorityOf,
  messageDescriber,
  type NodeDescription,
  type NodeState,
  narrator,
  type Protocol,
  type QuorumMeter,
  valueCell,
} from '../../../kit/internal.ts';
import { durableLinks } from '../../families/agreement/durable-links.ts';
import { chandraTouegNode } from '../algorithm/node.ts';
import {
  abbreviateBatch,
  coordinatorOf,
  formatBatch,
  type Message,
  received,
  type Server,
} from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';

const isCoordinating = ({ awaiting }: Server): boolean =>
  awaiting === 'estimates' || awaiting === 'replies';

const meterOf = (server: Server): QuorumMeter => {
  const of = inNodeOrder([server.self.id, ...server.self.peers]);
  const messages =
    server.awaiting === 'estimates'
      ? received(server, 'estimate')
      : received(server, 'ack', 'nack');
  const rule =
    server.awaiting === 'estimates'
      ? 'chandra-toueg/majority-of-estimates'
      : 'chandra-toueg/majority-of-acks';
  return {
    label: server.awaiting,
    have: messages.map(({ from }) => from),
    needed: server.self.rules[rule] ? majorityOf(of.length) : 1,
    total: of.length,
    of,
  };
};

/** Describes a server by its round, estimate and deliveries. */
export const describeNode = (state: NodeState): NodeDescription => {
  const server = chandraTouegNode.of(state);
  const { awaiting, chosen, delivered, estimate, instance, round, store, suspects } = server;
  // No server is marked as leader: rounds overlap, so a successful coordinator would be drawn as stale.
  const isIdle = awaiting === 'input';
  const belief = isIdle
    ? 'has no undelivered commands'
    : `waits for the ${awaiting} of round ${round} in instance ${instance}`;
  return lazyNodeDescription(
    {
      role: isCoordinating(server) ? 'Coordinator' : 'Participant',
      epoch: round || null,
      suspects,
      belief,
    },
    () => {
      const stored = describeValues(store.values);
      const proposed =
        chosen === null
          ? isIdle
            ? ''
            : `${abbreviateBatch(estimate.batch)}, ts ${estimate.timestamp}`
          : `decided ${chosen}`;
      return {
        value: stored.value || proposed,
        ...(stored.value !== '' && { items: stored.items }),
        replica:
          chosen === null
            ? stored.replica
            : inKeyOrder(new Map(store.values).set('the decision', chosen)),
        ...describeLog(delivered, (each) => valueCell(each.instance, formatBatch([each]))),
        quorums: isCoordinating(server) ? [meterOf(server)] : [],
        fields: {
          instance,
          estimate: isIdle ? null : formatBatch(estimate.batch),
          timestamp: isIdle ? null : estimate.timestamp,
          undelivered: server.pending.length,
          suspects: suspects.join(', ') || 'none',
          timeout: formatDuration(server.timeoutMicros),
          decision: chosen,
        },
      };
    },
  );
};

const describeByValue = colouredByValue<Message>(
  messageDescriber<Message>({
    command: ({ command }) => ['data', `RELAY ${formatBatch([command])}`],
    estimate: ({ batch, timestamp }) => [
      'vote',
      `ESTIMATE ${abbreviateBatch(batch)}, ts ${timestamp}`,
    ],
    proposal: ({ batch }) => ['data', `PROPOSE ${abbreviateBatch(batch)}`],
    ack: ({ round }) => ['acknowledgement', `ACK ${round}`],
    nack: ({ round }) => ['refusal', `NACK ${round}`],
    decide: ({ batch }) => ['commit', `DECIDE ${abbreviateBatch(batch)}`],
    ping: () => ['heartbeat', 'ping'],
    pong: () => ['heartbeat', 'pong'],
    ...durableLinks.styles,
  }),
  (message) => ('batch' in message ? abbreviateBatch(message.batch) : undefined),
);

/** Labels a message. Relayed commands are routine, so that the consensus messages stand out. */
export const describeMessage: Protocol['describeMessage'] = (message) =>
  message.type === 'command'
    ? { ...describeByValue(message), isRoutine: true }
    : describeByValue(message);

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and recovers its round, estimate and deliveries from disk' }),
});

/** Explains why a server is still in its round. */
export const whyNot = defineWhyNot(chandraTouegNode.read, (server, around) => {
  if (server.awaiting === 'input') return [];
  const coordinator = coordinatorOf(server);
  const reasons = isCoordinating(server)
    ? [describeMissing(`a majority of ${server.awaiting}`, meterOf(server), around)]
    : [
        `it has no proposal from ${coordinator} and does not suspect it`,
        describeObstacles([coordinator], around),
      ];
  return [
    {
      ...explainWait(`Why is ${around.id} still in round ${server.round}?`, ...reasons),
      ...(isCoordinating(server)
        ? awaitQuorum(server.awaiting, meterOf(server), around)
        : { statement: `for ${coordinator}’s proposal`, peers: [coordinator] }),
      towards: 'chandra-toueg/decided',
    },
  ];
});
