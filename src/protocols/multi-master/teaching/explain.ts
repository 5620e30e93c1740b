import {
  colouredByValue,
  defineWhyNot,
  describeItems,
  describeObstacles,
  explainWait,
  formatCount,
  formatWithVerb,
  inKeyOrder,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
  TOMBSTONE,
} from '../../../kit/internal.ts';
import { type Message, multiMasterNode, type Server } from '../algorithm/multi-master.ts';
import { areConcurrent, type Item } from '../algorithm/versions.ts';
import { cite, rules } from '../paper.ts';

/** Returns the values of every key that is not deleted, in key order. */
export const valuesOf = ({
  items,
}: Server): readonly (readonly [key: string, values: readonly string[]])[] =>
  inKeyOrder(items)
    .map(([key, { versions }]) => [key, versions.flatMap(({ value }) => value ?? [])] as const)
    .filter(([, values]) => values.length > 0);

const itemText = (key: string, { known, versions }: Item): string => {
  const texts = versions.map(
    ({ stamp, value }) => `${value ?? 'deleted'} (${stamp.node}, ${stamp.time / 1_000} ms)`,
  );
  return `${key}: ${texts.join(' and ')}, version vector [${known.join(', ')}]`;
};

const hasConcurrentDelete = (versions: Item['versions']): boolean =>
  versions.some(
    (one) =>
      one.value === null &&
      versions.every((other) => other.value === null || areConcurrent(one, other)),
  );

/** Describes a server for the stage and the inspector. */
export const describeNode = (state: NodeState) => {
  const server = multiMasterNode.of(state);
  const { clock, nearestMaster } = server;
  const items = inKeyOrder(server.items);
  const values = valuesOf(server);
  const conflicts = items.filter(([, { versions }]) => versions.length > 1).length;
  const some = conflicts === 1 ? 'a conflict' : formatCount(conflicts, 'conflict');
  const held = conflicts === 0 ? '' : ` and has ${some} to resolve`;
  return nodeDescription({
    role: nearestMaster === null ? 'Master' : 'Read replica',
    ...(nearestMaster !== null && { isReadOnly: true }),
    belief:
      nearestMaster === null
        ? `accepts writes${held}`
        : `serves reads and redirects writes to ${nearestMaster}`,
    ...describeItems(values.map(([key, each]) => `${key}=${each.join('|')}`)),
    // Reads omit a tombstone, but one that is a sibling of a value still records its delete.
    replica: values.map(([key, each]) => [
      key,
      hasConcurrentDelete(server.items.get(key)?.versions ?? []) ? [...each, TOMBSTONE] : each,
    ]),
    fields: {
      'highest timestamp seen': `${clock / 1_000} ms`,
      conflicts,
      ...Object.fromEntries(
        items.map(([key, item]) => [`versions of ${key}`, itemText(key, item)]),
      ),
    },
  });
};

const labelMessage = messageDescriber<Message>({
  update: ({ key, version }) => ['data', `UPDATE ${key}=${version.value ?? 'deleted'}`],
  exchange: ({ asks, items }) =>
    asks
      ? ['heartbeat', `SYNC ${formatCount(items.length, 'key')}`]
      : ['data', `SYNC-REPLY ${formatCount(items.length, 'key')}`],
});

/** Labels a message and colours an update by its value. */
export const describeMessage = colouredByValue<Message>(labelMessage, (message) =>
  message.type === 'update' ? `${message.key}=${message.version.value ?? 'deleted'}` : undefined,
);

/** Describes one side of a partition, which accepts writes if it has a master. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  if (size === total) return { text: 'can read and write', brief: 'available', able: true };
  const isWithoutMaster =
    live.length > 0 && live.every((state) => multiMasterNode.of(state).nearestMaster !== null);
  return isWithoutMaster
    ? { text: 'can only read', brief: 'can read', able: 'partly' }
    : { text: 'can read and write', brief: 'available', able: true };
};

/** Narrates an event. */
export const narrate = narrator(rules, cite, {
  onRestart: () => ({
    text: 'restarts from its disk and relies on anti-entropy for the updates that it missed',
    citation: cite('Demers et al., Anti-entropy'),
  }),
  joinsNotes: true,
});

/** Explains why a server lacks versions that others hold. */
export const whyNot = defineWhyNot(multiMasterNode.read, (server, around) => {
  const missed = new Map<string, { readonly text: string; readonly holders: string[] }>();
  for (const other of around.others) {
    for (const [key, item] of multiMasterNode.read(around.stateOf(other))?.items ?? []) {
      const known = server.items.get(key)?.known;
      for (const { stamp, value, vector } of item.versions) {
        const index = server.order.indexOf(stamp.node);
        if ((known?.[index] ?? 0) >= (vector[index] ?? 0)) continue;
        const name = `${key}/${stamp.node}/${vector[index]}`;
        const text = value === null ? `the deletion of ${key}` : `${key}=${value}`;
        const entry = missed.get(name) ?? { text, holders: [] };
        entry.holders.push(other);
        missed.set(name, entry);
      }
    }
  }
  return [...missed.values()].map(({ text, holders }) =>
    explainWait(
      `Why has ${around.id} not received ${text}?`,
      `${formatWithVerb(holders, 'holds', 'hold')} it`,
      holders.some((id) => around.reach(id) === 'open')
        ? 'it will arrive in an update or through anti-entropy'
        : `anti-entropy cannot deliver it: ${describeObstacles(holders, around)}`,
    ),
  );
});
