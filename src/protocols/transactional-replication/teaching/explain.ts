import {
  colouredByValue,
  defineWhyNot,
  describeObstacles,
  describeValues,
  explainClientWait,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
  type Surroundings,
} from '../../../kit/internal.ts';
import { blockersOf } from '../algorithm/locks.ts';
import { databaseNode } from '../algorithm/node.ts';
import { type Message, nameOf, type Server, type Transaction } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';

const statusOf = ({ active, prepared }: Server): { role: string; belief: string } => {
  if (active.size > 0) return { role: 'Coordinator', belief: 'coordinates a transaction' };
  return prepared.size > 0
    ? { role: 'Prepared', belief: 'has voted yes and awaits the decision' }
    : { role: 'Replica', belief: 'stores a copy of every key' };
};

/** Describes a server for the stage and the inspector. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = databaseNode.of(state);
  const { active, copies, locks } = server;
  const formatLocks = (isGranted: boolean): string =>
    locks
      .filter((lock) => lock.isGranted === isGranted)
      .map(({ key, mode, owner }) => `${owner.request.client} ${mode} ${key}`)
      .join(', ') || 'none';
  return nodeDescription({
    ...statusOf(server),
    ...describeValues(new Map([...copies].map(([key, { value }]) => [key, value]))),
    quorums: [...active.values()]
      .filter(({ accesses, phase }) => phase !== 'thinking' && accesses[0]?.mode !== 'read')
      .map(({ accesses: [access], awaited, owner, replicas }) => ({
        label: `${owner.request.client} ${access === undefined ? 'votes' : `locks ${access.key}`}`,
        have: replicas.filter((id) => !awaited.includes(id)),
        needed: replicas.length,
        total: replicas.length,
        of: replicas,
      })),
    fields: { 'locks held': formatLocks(true), 'locks requested': formatLocks(false) },
  });
};

/** Labels a message and colours it by its transaction's client. */
export const describeMessage = colouredByValue<Message>(
  messageDescriber<Message>({
    lock: ({ isRetry, key }) => [isRetry ? 'heartbeat' : 'vote', `LOCK ${key}`],
    locked: ({ key }) => ['acknowledgement', `LOCKED ${key}`],
    refused: ({ cause }) => ['refusal', cause === 'wait-die' ? 'DIE' : 'NO'],
    prepare: ({ writes: [first, second] }) => [
      'data',
      `PREPARE ${first?.key}=${first?.value}${second ? ' …' : ''}`,
    ],
    yes: () => ['acknowledgement', 'YES'],
    commit: () => ['commit', 'COMMIT'],
    abort: () => ['refusal', 'ABORT'],
    ack: () => ['acknowledgement', 'ACK'],
    inquire: () => ['heartbeat', 'INQUIRE'],
  }),
  ({ owner }) => owner.request.client,
);

/** Any server can read, but a write needs all of them. */
export const describePart: Protocol['describePart'] = (size, total, _live, rulesOff = []) => {
  if (size === 0) return { able: false, text: 'has no running server', brief: 'down' };
  return size === total || rulesOff.includes('transactional-replication/write-all')
    ? { able: true, text: 'can read and write', brief: 'available' }
    : { able: 'partly', text: 'can only read unlocked keys', brief: 'read-only' };
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({
    text: 'restarts and restores the locks of any prepared transactions on its disk',
  }),
});

const obstaclesOf = ({ awaited, owner }: Transaction, around: Surroundings): readonly string[] =>
  awaited.map((id) => {
    const isReachable = id === around.id || around.reach(id) === 'open';
    const locks = (isReachable && databaseNode.read(around.stateOf(id))?.locks) || [];
    const request = locks.find((lock) => lock.owner.id === owner.id && !lock.isGranted);
    const blocker = request && blockersOf(locks, request)[0];
    return blocker
      ? `${nameOf(blocker)} holds a lock on ${request.key} at ${id}`
      : describeObstacles([id], around);
  });

/** Explains which locks, votes or decisions a server is waiting for. */
export const whyNot = defineWhyNot(databaseNode.read, ({ active, prepared }, around) => [
  ...[...active.values()]
    .filter(({ awaited }) => awaited.length > 0)
    .map((transaction) => ({
      ...explainClientWait(
        transaction.owner.request.client,
        `Why has ${nameOf(transaction.owner)} not committed?`,
        ...obstaclesOf(transaction, around),
      ),
      statement: `for replies about ${nameOf(transaction.owner)}`,
      peers: transaction.awaited,
    })),
  ...[...prepared.values()].map(({ owner }) => ({
    ...explainClientWait(
      owner.request.client,
      `Why does ${around.id} keep the locks of ${nameOf(owner)}?`,
      `it has voted yes, so only the coordinator can decide, and ${describeObstacles([owner.coordinator], around)}`,
    ),
    statement: `for the decision on ${nameOf(owner)}`,
    peers: [owner.coordinator],
  })),
]);
