import {
  defineWhyNot,
  describeObstacles,
  describeValues,
  explainClientWait,
  inNodeOrder,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { describeShardedSide } from '../../families/commit/sides.ts';
import { shardLabel, writesText } from '../../families/commit/transactions.ts';
import { blockersOf } from '../algorithm/locks.ts';
import { spannerNode } from '../algorithm/node.ts';
import { safeTimeOf } from '../algorithm/reservation.ts';
import type { Attempt, Message, Server } from '../algorithm/state.ts';
import { epsilonOf } from '../algorithm/true-time.ts';
import { cite, rules } from '../paper.ts';
import { formatReads } from './notes.ts';

const roleOf = ({ prepared: [first], transactions }: Server): string => {
  const phases = [...transactions.values()].map(({ phase }) => phase);
  if (phases.includes('commit wait')) return 'Commit wait';
  if (phases.includes('preparing')) return 'Coordinator';
  return first === undefined ? 'Server' : `Waits for ${first.attempt.coordinator}`;
};

/** Describes a server by its newest versions and the transactions that it coordinates. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = spannerNode.of(state);
  const { lastCommit, lastRead, lastSnapshot, prepared, queue, self, versions } = server;
  const values = new Map([...versions].map(([key, list]) => [key, list.last?.value ?? '']));
  const locked = prepared.map(({ writes }) => writesText(writes)).join(', ');
  return nodeDescription({
    role: roleOf(server),
    ...(prepared.length > 0 && { tone: 'active' }),
    belief: locked === '' ? 'has no prepared transaction' : `has prepared ${locked}`,
    ...describeValues(values),
    detail:
      locked === ''
        ? `keys ${shardLabel(self.id, inNodeOrder([self.id, ...self.peers]))
            .split(' ', 3)
            .join(', ')} etc.`
        : `${locked} prepared`,
    replica: undefined,
    stores: Object.fromEntries(values),
    pendingWrites: prepared.flatMap(({ writes }) => writes),
    fields: {
      'last timestamp': server.lastTimestamp,
      'safe time': safeTimeOf(server),
      'reserved until': server.reserved,
      'commit timestamp': lastCommit,
      'commit wait until': lastCommit && lastCommit + epsilonOf(server.self) / 1_000,
      'read timestamp': lastRead,
      'last snapshot': formatReads({ versions: lastSnapshot }) || null,
      prepared: locked || null,
      queue: queue.map(({ attempt }) => attempt.name).join(', ') || null,
    },
  });
};

const timestamped =
  (name: string, family: 'acknowledgement' | 'commit') =>
  ({ timestamp }: { readonly timestamp: number }) =>
    [family, `${name} at ${timestamp}`] as const;

export const describeMessage = messageDescriber<Message>({
  read: ({ keys }) => ['vote', `READ ${keys.join(' ')}`],
  readAt: ({ keys, timestamp }) => ['vote', `READ ${keys.join(' ')} at ${timestamp}`],
  values: (message) => ['acknowledgement', formatReads(message)],
  prepare: ({ writes }) => ['data', `PREPARE ${writesText(writes)}`],
  prepared: timestamped('PREPARED', 'acknowledgement'),
  commit: timestamped('COMMIT', 'commit'),
  wound: () => ['refusal', 'WOUND'],
  abort: () => ['refusal', 'ABORT'],
  inquire: () => ['heartbeat', 'INQUIRE'],
});

/** A side of a partition can run the transactions whose keys it stores. */
export const describePart: Protocol['describePart'] = (size, total, live = [], _rulesOff, keys) => {
  if (size === total) return { able: true, text: 'can serve every key', brief: 'available' };
  const servers = live.map(spannerNode.of);
  const present = servers.map(({ self }) => self.id);
  const blocked = servers
    .flatMap(({ prepared }) => prepared)
    .filter(({ attempt }) => !present.includes(attempt.coordinator));
  const self = servers[0]?.self;
  const shards = self && inNodeOrder([self.id, ...self.peers]);
  return describeShardedSide({ present, blocked, shards }, keys, 'can serve only local shards');
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({
    text: 'restarts with its versions and its prepare and commit records, but no read locks',
  }),
});

/** An attempt's name is the ID of its operation: `c1#2`. */
const clientOf = ({ name }: Attempt): string => name.slice(0, name.indexOf('#'));

/** Explains what a server's transactions and queued requests are waiting for. */
export const whyNot = defineWhyNot(spannerNode.read, (server, around) => [
  ...server.queue.map((request) => ({
    ...explainClientWait(
      clientOf(request.attempt),
      `Why does ${around.id} not serve ${request.attempt.name}?`,
      `it must first learn the outcome of ${blockersOf(server, request)[0]?.name ?? 'another transaction'}`,
    ),
    statement: `for another transaction, to serve ${request.attempt.name}`,
  })),
  ...[...server.transactions.values()].flatMap(({ attempt, awaited, phase, timestamp }) => {
    const question = `Why has ${around.id} not answered ${attempt.name}?`;
    const others = [...awaited.keys()].filter((id) => id !== around.id);
    if (phase === 'commit wait')
      return {
        ...explainClientWait(
          clientOf(attempt),
          question,
          `it is not yet certain that timestamp ${timestamp} has passed`,
        ),
        statement: `for timestamp ${timestamp} to pass`,
      };
    return others.length === 0
      ? []
      : {
          ...explainClientWait(
            clientOf(attempt),
            question,
            `it needs every shard, and ${describeObstacles(others, around)}`,
          ),
          statement: `for every shard of ${attempt.name}`,
          peers: others,
        };
  }),
]);
