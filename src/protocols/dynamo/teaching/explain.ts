import {
  colouredByValue,
  describeItems,
  formatCount,
  formatList,
  inKeyOrder,
  messageDescriber,
  type NodeId,
  type NodeState,
  narrator,
  nodeDescription,
  operationText,
  type Protocol,
  type QuorumMeter,
} from '../../../kit/internal.ts';
import { nameServedKeys } from '../../families/stores/served-keys.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import { quorumSize } from '../algorithm/quorum.ts';
import {
  localCopy,
  type Message,
  type Request,
  replicasOf,
  type Server,
} from '../algorithm/replica.ts';
import {
  clientValue,
  clientValues,
  coordinatorNumber,
  digestOf,
  formatDot,
  formatItem,
  type Item,
  type VersionVector,
} from '../algorithm/versions.ts';
import { cite, rules } from '../paper.ts';

/** Formats a version vector as `n1:4 n3:2`. */
export const formatVector = (writes: VersionVector): string =>
  Object.entries(writes)
    .map(([by, [upTo = 0, ...missing]]) =>
      missing.length === 0 ? `${by}:${upTo}` : `${by}:${upTo} without ${missing.join(' ')}`,
    )
    .join(' ');

/** Names the phase of a request, for quorum meters and explanations. */
export const formatPhase = ({ operation, phase }: Request): string =>
  `${phase === 'forward' ? 'forwarded write' : phase} of ${operation.key}`;

const roleOf = ({ hints, items, requests }: Server): string => {
  if (requests.size > 0) return 'Coordinator';
  return [...hints.values()].some(({ key }) => !items.has(key)) ? 'Fallback' : 'Replica';
};

/** Names the key's N home replicas, its fallbacks, and the coordinators whose clients are waiting for it. */
export const rolesForKeys: NonNullable<Protocol['rolesForKeys']> = ([key], states) =>
  states.map((state) => {
    const server = dynamoNode.of(state);
    const { hints, items, requests, self } = server;
    const coordinates = [...requests.values()].some(
      ({ isAnswered, operation }) => !isAnswered && operation.key === (key ?? operation.key),
    );
    if (coordinates) return { role: 'Coordinator', tone: 'active' };
    if (key === undefined) return { role: 'Replica' };
    // The hint's chip says whom it stands in for.
    if (!items.has(key) && [...hints.values()].some((hint) => hint.key === key))
      return { role: 'Fallback' };
    const areDistinct = self.rules['dynamo/distinct-servers'] !== false;
    const isHome = replicasOf(server, self.parameters, key, areDistinct).includes(self.id);
    return { role: isHome ? `Replica of ${key}` : 'Replica' };
  });

const beliefOf = ({ hints, items, requests }: Server): string => {
  const homes = [...new Set([...hints.values()].map(({ home }) => home))];
  const kept = homes.length === 0 ? '' : ` and holds hints for ${formatList(homes)}`;
  return requests.size > 0
    ? `coordinates ${formatCount(requests.size, 'request')}${kept}`
    : `stores ${formatCount(items.size, 'key')}${kept}`;
};

const fieldOf = (item: Item): string =>
  `${item.versions.map(({ dot, value }) => `${value ?? 'deleted'} (${formatDot(dot)})`).join(' and ')}; version vector ${formatVector(item.known)}`;

/** Describes a node for the stage and the inspector. */
export const describeNode = (state: NodeState) => {
  const server = dynamoNode.of(state);
  const { hints, items, requests, self, silent } = server;
  const servers = self.peers.length + 1;
  const kept = inKeyOrder(items);
  const cells = kept.flatMap(([key, { versions }]) =>
    versions.map(({ dot, value }) => ({
      label: `${key}=${value ?? '–'}`,
      value: `${key}=${value ?? 'deleted'}`,
      epoch: coordinatorNumber(dot),
    })),
  );
  const keys = [...new Set([...items.keys(), ...[...hints.values()].map(({ key }) => key)])];
  const elements = new Map(
    keys.sort().map((key) => [key, clientValues(localCopy(server, key, self.parameters.versions))]),
  );
  const stored = [...elements].flatMap(([key, values]) =>
    values.length === 0 ? [] : [[key, values.join(',')] as const],
  );
  const keptFor = new Map<string, readonly NodeId[]>();
  for (const { home, item, key } of hints.values()) {
    const text = formatItem(key, item);
    keptFor.set(text, [...(keptFor.get(text) ?? []), home]);
  }
  const shown = [
    ...kept.map(([key, item]) => `${key}=${clientValue(item) ?? '–'}`),
    ...[...keptFor].map(([text, homes]) => `${text}→${homes.join(',')}`),
  ];
  const waiting = [...requests.values()].filter(
    ({ isAnswered, phase }) => !isAnswered && phase !== 'forward',
  );
  return nodeDescription({
    role: roleOf(server),
    ...(requests.size > 0 ? { tone: 'active' } : {}),
    belief: beliefOf(server),
    log: cells.map((cell, place) => ({ ...cell, index: place + 1, committed: true })),
    ...describeItems(shown),
    // With more than N nodes, the nodes store different keys and cannot be compared whole.
    replica:
      servers > self.parameters.N
        ? undefined
        : kept.map(([key, item]) => [key, clientValue(item), digestOf(item)]),
    stores: Object.fromEntries(stored),
    elements,
    quorums: waiting.map(
      (request): QuorumMeter => ({
        label: formatPhase(request),
        noun: 'replies',
        have: [...request.answered.keys()],
        needed: quorumSize(request, self.parameters, servers),
        total: request.asked.length,
        of: request.asked.map((place) => place.server),
      }),
    ),
    fields: {
      ...Object.fromEntries(kept.map(([key, item]) => [key, fieldOf(item)])),
      hints:
        [...hints.values()]
          .map(({ home, item, key }) => `${formatItem(key, item)} for ${home}`)
          .join('; ') || null,
      'considered unreachable': silent.size === 0 ? null : [...silent.keys()].join(', '),
      'ID in version vectors': server.name === self.id ? null : server.name,
    },
  });
};

const labelMessage = messageDescriber<Message>({
  forward: ({ operation }) => ['client', `FORWARD ${operationText(operation)}`],
  forwardReply: ({ request }) => ['client', `REPLY for ${request.client}`],
  write: ({ hintFor, item, key }) => [
    'data',
    `PUT ${formatItem(key, item)}${hintFor === null ? '' : `, hint ${hintFor}`}`,
    ...cellsOf(item),
  ],
  writeAck: () => ['acknowledgement', 'ACK'],
  read: ({ key }) => ['vote', `GET ${key}`],
  readReply: ({ item }) => [
    'acknowledgement',
    `VALUE ${clientValues(item).join(', ') || 'none'}`,
    ...cellsOf(item),
  ],
  repair: ({ item, key }) => ['commit', `REPAIR ${formatItem(key, item)}`, ...cellsOf(item)],
  handoff: ({ item, key }) => ['commit', `HANDOFF ${formatItem(key, item)}`, ...cellsOf(item)],
  handoffAck: ({ key }) => ['acknowledgement', `ACK handoff ${key}`],
  treeHashes: ({ level }) => ['heartbeat', level === 0 ? 'MERKLE root' : `MERKLE level ${level}`],
  treeEntries: ({ entries }) => [
    'data',
    `SYNC ${entries.length === 1 && entries[0] ? formatItem(...entries[0]) : formatCount(entries.length, 'key')}`,
    ...entries.flatMap(([, item]) => cellsOf(item)),
  ],
});

export const describeMessage = colouredByValue<Message>(labelMessage, (message) =>
  'item' in message && 'key' in message ? formatItem(message.key, message.item) : undefined,
);

const cellsOf = ({ versions }: Item): readonly number[] =>
  versions.map(({ dot }) => coordinatorNumber(dot));

/**
 * Describes one side of a partition. A sloppy quorum needs any R or W nodes; a strict one needs the key's
 * replicas.
 */
export const describePart: Protocol['describePart'] = (
  size,
  total,
  live = [],
  rulesOff = [],
  keys,
) => {
  const [parameters] = live.flatMap((state) => dynamoNode.read(state)?.self.parameters ?? []);
  if (parameters === undefined || size === total) {
    return { text: 'can read and write', brief: 'available', able: true };
  }
  const { N, quorum, R, W } = parameters;
  const able = [...(size >= R ? ['read'] : []), ...(size >= W ? ['write'] : [])];
  if (able.length === 0) return { text: 'has no quorum', brief: 'no quorum', able: false };
  const others = quorum === 'strict' || rulesOff.includes('dynamo/stand-in') ? total - N : 0;
  const text = `can ${able.join(' and ')}`;
  const isBoth = able.length === 2;
  return size >= Math.max(R, W) + others || others === 0
    ? { text, brief: isBoth ? 'available' : text, able: isBoth || 'partly' }
    : nameServedKeys(
        {
          text: `${text} keys with a quorum on this side`,
          brief: 'some keys',
          needsPartition: true,
          able: 'partly',
        },
        'write',
        keys,
        (key) =>
          live
            .map(dynamoNode.of)
            .filter((server) => replicasOf(server, parameters, key).includes(server.self.id))
            .length >= W,
      );
};

export const narrate = narrator(rules, cite, {
  onRestart: ({ after }) => {
    const count = dynamoNode.read(after)?.items.size ?? 0;
    const hints = dynamoNode.read(after)?.hints.size ?? 0;
    const text = `restarts with ${formatCount(count, 'key')}${hints > 0 ? ` and ${formatCount(hints, 'undelivered hint')}` : ''} on disk`;
    return { text, citation: cite('section 4.7') };
  },
});
