import { valuesStoredWith } from '../../check/durability/stored-values.ts';
import { operationCopies } from '../../kit/copies/copy.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { copiesInMessage, storedCopiesOf } from '../cluster/copies.ts';

/**
 * Returns the request that a server's copy of a value comes from, now or after one of the server's events. Returns
 * undefined if the events do not show it.
 */
export type CopyOriginFinder = (
  node: NodeId,
  copy: Copy,
  event?: number,
) => OperationRecord | undefined;

/** What one server has learned about requests that write the same value. */
interface Knowledge {
  /** The request that each stored copy comes from, keyed by `keyOf`. */
  readonly stored: ReadonlyMap<string, OperationRecord>;
  /** The latest request whose write a message has brought to this server, keyed by the ID of its copies. */
  readonly heard: ReadonlyMap<string, OperationRecord>;
}

const NOTHING: Knowledge = { stored: new Map(), heard: new Map() };

/**
 * Returns a key for a stored copy. It includes the copy's state, because a key can have an applied copy and an equal
 * pending one, except in a log, where an entry stays the same when it commits.
 */
const keyOf = ({ id, place, state }: Copy): string =>
  JSON.stringify([id, place, place.kind === 'index' || state]);

/** Returns a key for a kind of step, made of the types of message that it receives, sends and replies with. */
const kindOf = (record: EventRecord): string => {
  const outputs = record.effects.flatMap((effect) => {
    if (effect.kind === 'send') return effect.message.type;
    return effect.kind === 'reply' ? effect.outcome.kind : [];
  });
  const input = record.kind === 'deliver' ? record.message.message.type : record.kind;
  return [input, ...new Set(outputs)].join();
};

const laterOf = (one: OperationRecord | undefined, other: OperationRecord): OperationRecord =>
  one && one.invokedByEvent > other.invokedByEvent ? one : other;

/** Groups the requests that write the same value as another request, keyed by the ID of their copies. */
const groupEqualWrites = (requests: readonly OperationRecord[]) => {
  const groups = new Map<string, { copy: Copy; writes: readonly OperationRecord[] }>();
  for (const request of requests)
    for (const copy of operationCopies({ operation: request.operation }))
      groups.set(copy.id, { copy, writes: [...(groups.get(copy.id)?.writes ?? []), request] });
  return new Map([...groups].filter(([, { writes }]) => writes.length > 1));
};

/**
 * Traces equal writes through a run's messages, to find the origin of copies that name no request. Storing a value
 * again may change no state, so a step counts as storing if another step of its kind has been seen to store.
 */
export const traceCopyOrigins = (
  protocol: Protocol,
  requests: readonly OperationRecord[],
  records: Iterable<EventRecord>,
): CopyOriginFinder => {
  const groups = groupEqualWrites(requests);
  const byServer = new Map<NodeId, Knowledge>();
  const byEvent = new Map<number, Knowledge>();
  const storingKinds = new Set<string>();
  const copiesOf = (state: NodeState | null): readonly Copy[] =>
    state ? storedCopiesOf(protocol, state).copies.filter(({ id }) => groups.has(id)) : [];

  /** Returns the writes that a step may store: the one that caused it, or those that its sender passes on. */
  const broughtBy = (record: EventRecord, sender: Knowledge): Knowledge['heard'] => {
    const cause = requests.find(({ id }) => id === record.operation);
    const message = record.kind === 'deliver' ? record.message.message : null;
    const carries = ({ id, key, value }: Copy): boolean =>
      message !== null &&
      (copiesInMessage(protocol, message, cause?.operation).some((copy) => copy.id === id) ||
        (value !== null && valuesStoredWith(message, key ?? null).has(value)));
    return new Map(
      [...groups].flatMap(([id, { copy, writes }]) => {
        if (cause && writes.includes(cause)) return [[id, cause] as const];
        const stored = [...sender.stored.values()];
        const write = writes.findLast((each) => stored.includes(each)) ?? sender.heard.get(id);
        return write && carries(copy) ? [[id, write] as const] : [];
      }),
    );
  };

  const learn = (known: Knowledge, record: EventRecord): Knowledge => {
    const sender = (record.kind === 'deliver' && byEvent.get(record.message.cause)) || NOTHING;
    const brought = broughtBy(record, sender);
    const heard = new Map(known.heard);
    for (const [id, write] of brought) heard.set(id, laterOf(heard.get(id), write));
    const stored = new Map(known.stored);
    const before = copiesOf(record.before).map(keyOf);
    for (const copy of copiesOf(record.after)) {
      const key = keyOf(copy);
      const kind = `${kindOf(record)} ${copy.state}`;
      const isEntry = copy.place.kind === 'index';
      const write = (isEntry && sender.stored.get(key)) || brought.get(copy.id);
      if (!before.includes(key)) {
        storingKinds.add(kind);
        const origin = write ?? heard.get(copy.id);
        if (origin) stored.set(key, origin);
      } else if (write && !isEntry && storingKinds.has(kind))
        stored.set(key, laterOf(stored.get(key), write));
    }
    return { stored, heard };
  };

  for (const record of records) {
    const { index, kind, node } = record;
    if (node === null || !isServerId(node)) continue;
    const known = byServer.get(node) ?? NOTHING;
    // A restart only reads the disk back.
    const next = kind === 'start' ? known : learn(known, record);
    byServer.set(node, next);
    byEvent.set(index, next);
  }
  return (id, copy, event = -1) =>
    (byEvent.get(event) ?? byServer.get(id))?.stored.get(keyOf(copy));
};
