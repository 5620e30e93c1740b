import { operationIdOf } from '../../sim/data/identifiers.ts';
import type { Copy, CopyState, HeldLog, Holdings, Place } from '../../sim/protocol/copies.ts';
import type {
  ReplicaData,
  ReplicaDecisions,
  ReplicaEntry,
  ReplicaLog,
  ReplicaVersions,
} from '../../sim/protocol/replica-data.ts';
import { entryColour } from '../figures/colours.ts';
import { DECISION, indexPlace, keyCopy, operationCopies, slotPlace, valueCopy } from './copy.ts';

/** The number of copies listed from the end of a log or of a list of deliveries. */
export const LISTED_COPIES = 24;

/** An array or a `SharedList`. */
interface List<Item> {
  readonly length: number;
  slice(start: number): readonly Item[];
}

/** Returns the end of a list, so that a long run costs no more than a short one. */
export const lastItems = <Item>(list: List<Item>, count = LISTED_COPIES): readonly Item[] =>
  list.slice(Math.max(0, list.length - count));

/** Returns the holdings of a key-value store, with its pending writes. By default it owns every key. */
export const storeHoldings = (
  values: Iterable<readonly [key: string, value: string | null]>,
  pending: readonly Copy[] = [],
  ownsKey: (key: string) => boolean = () => true,
): Holdings => ({
  copies: [...[...values].map(([key, value]) => keyCopy(key, value, 'applied')), ...pending],
  places: [],
  ownsKey,
});

/** Returns the copy of a log entry or block. */
export const entryCopy = (entry: ReplicaEntry, place: Place, state: CopyState): Copy => {
  const { id, label, shortLabel = label, detail, version = detail, epoch, commands = [] } = entry;
  const writes = commands.flatMap((command) => operationCopies(command));
  const write = writes.length === 1 ? writes[0] : undefined;
  const request = commands.length === 1 ? commands[0]?.request : undefined;
  return {
    id: write?.id ?? id,
    place,
    key: write?.key,
    value: write?.value ?? null,
    label: shortLabel,
    longLabel: entry.longLabel ?? label,
    isNoOp: entry.isNoOp,
    epoch,
    version,
    request: request && operationIdOf(request),
    contains: writes.length > 1 ? writes.map((each) => each.id) : undefined,
    state,
    colour: epoch === undefined || entry.isColouredByLabel ? { value: label } : entryColour(epoch),
  };
};

/** Returns the copies of the entries in a message, which follow the index `after`. Those up to `committed` are filled. */
export const suffixCopies = <Entry>(
  entries: List<Entry>,
  describeEntry: (entry: Entry) => ReplicaEntry,
  after = 0,
  committed = 0,
): readonly Copy[] =>
  lastItems(entries).map((entry, offset, listed) => {
    const index = after + entries.length - listed.length + offset + 1;
    return entryCopy(
      describeEntry(entry),
      indexPlace(index),
      index <= committed ? 'applied' : 'held',
    );
  });

/** Returns the holdings of a server that keeps a log. */
export const logHoldings = (log: HeldLog, more: readonly Copy[] = []): Holdings => {
  const copies: Copy[] = [];
  for (let index = Math.max(1, log.length - LISTED_COPIES + 1); index <= log.length; index++) {
    const copy = log.copyAt(index);
    if (copy) copies.push(copy);
  }
  copies.push(...more);
  return { copies, places: log.length === 0 ? [indexPlace(1, log.name)] : [], logs: [log] };
};

/** The ID of the copy that stands for an entry that a snapshot has replaced. It conflicts with no entry. */
export const SNAPSHOT = 'snapshot';

/** Returns the copy of a compacted entry, or of a snapshot that ends at that place. */
export const snapshotCopy = (place: Place): Copy =>
  valueCopy(SNAPSHOT, 'applied', { place, value: null, colour: 'neutral' });

/** Only the part of a log beyond its committed prefix can have holes, and a chain has none. */
const countHoles = (log: ReplicaLog): number => {
  if (log.kind === 'chain') return 0;
  let holes = 0;
  for (
    let index = Math.max(log.committedLength, log.compactedLength ?? 0) + 1;
    index <= log.length;
    index++
  )
    if (log.entryAt(index) === undefined) holes++;
  return holes;
};

/** Every step of a server lists the end of its log again, although its entries seldom change. */
const listedEntries = new WeakMap<object, readonly [basis: readonly unknown[], Copy]>();

const copyOfEntry = (log: ReplicaLog, entry: unknown, index: number): Copy => {
  const isCommitted = index <= log.committedLength;
  const basis = [log.describe, log.name, index, isCommitted];
  const key = typeof entry === 'object' ? entry : null;
  const known = key && listedEntries.get(key);
  if (known?.[0].every((part, position) => part === basis[position])) return known[1];
  const described = log.describe(entry as never);
  const state = (described.isCommitted ?? isCommitted) ? 'applied' : 'held';
  const copy = entryCopy(described, indexPlace(index, log.name), state);
  if (key) listedEntries.set(key, [basis, copy]);
  return copy;
};

const fromLog = (log: ReplicaLog): Holdings =>
  logHoldings({
    name: log.name,
    length: log.length,
    holes: countHoles(log),
    copyAt: (index) => {
      if (index < 1 || index > log.length) return undefined;
      if (index <= (log.compactedLength ?? 0)) return snapshotCopy(indexPlace(index, log.name));
      const entry = log.entryAt(index);
      return entry === undefined ? undefined : copyOfEntry(log, entry, index);
    },
  });

const fromVersions = (data: ReplicaVersions): Holdings => ({
  copies: [...data.versions].flatMap(([key, versions]) =>
    versions.map((version) => {
      const { label, detail, operation, value } = data.describe(version, key);
      const more = { version: detail, request: operation };
      return value === undefined
        ? valueCopy(label, 'applied', { ...more, key, place: { kind: 'key', key } })
        : keyCopy(key, value, 'applied', more);
    }),
  ),
  places: [],
  ownsKey: (key) => data.isReplicaOf?.(key) ?? true,
});

const fromDecisions = ({ decisions, subject }: ReplicaDecisions): Holdings => {
  const listed = [...decisions].slice(-LISTED_COPIES);
  const placeOf = (name: string): Place => (name === subject ? DECISION : slotPlace(name));
  return {
    copies: listed.flatMap(([name, value]) =>
      value === null ? [] : valueCopy(value || name, 'applied', { place: placeOf(name) }),
    ),
    places: listed.length === 0 ? [DECISION] : listed.map(([name]) => placeOf(name)),
  };
};

/** Returns the copies in a server's `replicas.data`, followed by `more`, such as its pending writes. */
export const replicaHoldings = (
  data: readonly ReplicaData[],
  more: readonly Copy[] = [],
): Holdings => {
  const parts = data.map((each) => {
    if (each.kind === 'versions') return fromVersions(each);
    return each.kind === 'decisions' ? fromDecisions(each) : fromLog(each);
  });
  return {
    copies: [...parts.flatMap(({ copies }) => copies), ...more],
    places: parts.flatMap(({ places }) => places),
    logs: parts.flatMap(({ logs = [] }) => logs),
    ownsKey: parts.find(({ ownsKey }) => ownsKey)?.ownsKey,
  };
};
