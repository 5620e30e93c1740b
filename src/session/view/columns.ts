import { indexPlace } from '../../kit/copies/copy.ts';
import { SNAPSHOT } from '../../kit/copies/holdings.ts';
import { copiesAtLocation, serverLogOf, storageLocationName } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Copy, Holdings, Place } from '../../sim/protocol/copies.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';

export { copiesAtLocation, serverLogOf, storageLocationName };

/** A server's stored data (`holdings`), and the values that it has discarded in the current step. */
export interface ServerStoredData {
  readonly id: NodeId;
  readonly holdings: Holdings;
  readonly discarded: readonly Copy[];
}

/** What one server stores in one place: a log index, a key or a named slot. */
export interface StorageCell {
  readonly copies: readonly Copy[];
  readonly discarded: readonly Copy[];
  /**
   * A key for comparing cells. It is equal at servers that store the same data here, whether or not they know it to be
   * committed.
   */
  readonly content: string;
}

/**
 * One place (a log index, a key or a named slot) across the cluster. `cells` has an entry only for the servers that
 * have that place.
 */
export interface StorageColumn {
  readonly place: Place;
  /** The column's position from left to right. */
  readonly order: number;
  /** True if the current caption names this place or points at it. */
  readonly isSubject: boolean;
  /**
   * The servers whose cell is evidence of a violation. Their rows always show this column, even when others are
   * collapsed.
   */
  readonly framedAt?: readonly NodeId[];
  /** Whether the logs fork at this index. */
  readonly isFork: boolean;
  readonly cells: ReadonlyMap<NodeId, StorageCell>;
}

/** The facts about the current moment that decide which columns are shown. */
export interface ColumnPriorities {
  /** The keys that the current caption is about. */
  readonly named: readonly string[];
  /** The vector timestamps that the current caption quotes. */
  readonly vectors?: readonly string[];
  /** The values of the write that the current caption is about. */
  readonly headline?: readonly Copy[];
  /** The log indices that a story points at. */
  readonly pointed: readonly number[];
  /** The evidence of the violation that the stage marks. */
  readonly evidence?: readonly EvidencePlace[];
  /** The keys that get a column even if no server stores a value for them, most recently used first. */
  readonly keys: readonly string[];
}

/** The maximum number of columns that a server's row shows. */
export const MAX_SLOTS_PER_ROW = 4;
/** A log with fewer entries than this also shows an empty slot for its next entry. */
const PADDED_LENGTH = 3;
/** The maximum number of log indices to search backwards for the start of a conflict. */
const MAX_CONFLICT_LENGTH = 64;

/** Returns whether a copy is, or contains, the write with this ID. */
export const copyContainsWrite = ({ id, contains }: Copy, write: string): boolean =>
  id === write || contains?.includes(write) === true;

/**
 * Returns whether two copies come from the same write. Copies with equal values do not, if their requests or versions
 * differ.
 */
export const isSameWrite = (one: Copy, other: Copy): boolean => {
  if (one.request && other.request && one.request !== other.request) return false;
  const isSamePlace = storageLocationName(one.place) === storageLocationName(other.place);
  // Entries that write nothing, such as no-ops, can be identified only by their place.
  if ([one, other].every(({ key, value }) => key === undefined && value === null) && !isSamePlace)
    return false;
  const areVersions = [one, other].every(
    ({ place, request, state, version }) =>
      place.kind === 'key' && state === 'applied' && version && !request,
  );
  if (areVersions && one.id === other.id) return one.version === other.version;
  return copyContainsWrite(one, other.id) || copyContainsWrite(other, one.id);
};

const isAmong = (copy: Copy, writes: readonly Copy[]): boolean =>
  writes.some((write) => isSameWrite(copy, write));

const contentOf = (copies: readonly Copy[]): string =>
  copies
    .filter(({ isVariable, place }) => !isVariable || place.kind === 'key')
    .map(({ id, place, version }) => (place.kind === 'index' && version ? `${id} ${version}` : id))
    .sort()
    .join('\n');

const isConflict = (contents: readonly string[]): boolean =>
  new Set(contents.filter((content) => content !== '' && content !== SNAPSHOT)).size > 1;

const cellsAt = (holders: readonly ServerStoredData[], place: Place): StorageColumn['cells'] => {
  const name = storageLocationName(place);
  // A server with nothing in a slot that other servers have filled gets an empty cell, so that the rows stay aligned.
  const isShared =
    place.kind === 'slot' &&
    !holders.some(({ holdings }) => copiesAtLocation(holdings, place)?.some((it) => it.isVariable));
  const cells = new Map<NodeId, StorageCell>();
  for (const { id, holdings, discarded: all } of holders) {
    const discarded = all.filter((copy) => storageLocationName(copy.place) === name);
    const hasGap =
      discarded.length > 0 || (isShared && (holdings.ownsEverySlot || holdings.logs?.length));
    const copies = copiesAtLocation(holdings, place) ?? (hasGap ? [] : undefined);
    if (copies) cells.set(id, { copies, discarded, content: contentOf(copies) });
  }
  return cells;
};

/** A place that might get a column. `age` is the number of places of the same kind that were written more recently. */
interface Candidate {
  readonly place: Place;
  readonly age: number;
  readonly startsConflict?: boolean;
  /** True for the last log entry that writes a value. Later reads and no-ops must not push it out of the row. */
  readonly isLastWrite?: boolean;
}

/**
 * Returns the indices of one log that might get a column, including its last entries, its last write, and the indices
 * at which the servers differ.
 */
const logCandidates = (
  holders: readonly ServerStoredData[],
  name: string,
  { evidence = [], headline = [], pointed }: ColumnPriorities,
): readonly Candidate[] => {
  const indicesOf = (copies: readonly { readonly place?: Place }[]): readonly number[] =>
    copies.flatMap(({ place }) =>
      place?.kind === 'index' && (place.log ?? '') === name ? place.index : [],
    );
  const all = holders.flatMap(({ holdings }) => holdings.copies);
  const listed = new Set(indicesOf(all));
  const last = Math.max(0, ...listed);
  const lastWrite = Math.max(
    0,
    ...new Set(indicesOf(all.filter(({ value, contains }) => value !== null || contains?.length))),
  );
  const contentsAt = (index: number): readonly string[] =>
    holders.flatMap(({ holdings }) => {
      const copies = copiesAtLocation(holdings, indexPlace(index, name));
      return copies ? contentOf(copies) : [];
    });
  const differing = [...listed].filter((index) => new Set(contentsAt(index)).size > 1);
  let fork = Math.min(...differing.filter((index) => isConflict(contentsAt(index))));
  const earliest = Math.max(1, fork - MAX_CONFLICT_LENGTH);
  while (fork > earliest && isConflict(contentsAt(fork - 1))) fork--;
  // After a fork, a server's row omits the other branch's indices, so add each server's last index to keep a short log
  // visible.
  const ends = Number.isFinite(fork)
    ? holders.flatMap(({ holdings }) => serverLogOf(holdings, name)?.length ?? [])
    : [];
  const indices = new Set([
    ...Array.from({ length: MAX_SLOTS_PER_ROW }, (_, age) => last - age),
    ...(last < PADDED_LENGTH ? [last + 1, 2] : []),
    ...differing,
    ...ends,
    ...pointed,
    ...indicesOf(evidence),
    ...indicesOf(all.filter((copy) => isAmong(copy, headline))),
    ...holders.flatMap(({ discarded }) => indicesOf(discarded)),
    fork,
    lastWrite,
  ]);
  return [...indices]
    .filter((index) => index >= 1 && Number.isFinite(index))
    .sort((a, b) => a - b)
    .map((index) => ({
      place: indexPlace(index, name),
      age: Math.abs(last - index),
      startsConflict: index === fork,
      isLastWrite: index === lastWrite,
    }));
};

/** Lists the places that might be shown, from left to right. */
const candidatesOf = (
  holders: readonly ServerStoredData[],
  priorities: ColumnPriorities,
): readonly Candidate[] => {
  const logs = new Set<string>();
  const keys = new Set(priorities.keys);
  const slotOrder = holders[0]?.holdings.slotOrder;
  const slots = new Set<string>(slotOrder);
  for (const { holdings, discarded } of holders) {
    for (const { name = '' } of holdings.logs ?? []) logs.add(name);
    const filled = [...holdings.copies, ...discarded].map(({ place }) => place);
    for (const place of [...holdings.places, ...filled]) {
      if (place.kind === 'index') logs.add(place.log ?? '');
      else if (place.kind === 'key') keys.add(place.key);
      else slots.add(place.name);
    }
  }
  for (const { place } of priorities.evidence ?? []) if (place?.kind === 'key') keys.add(place.key);
  const isUnused = ({ holdings }: ServerStoredData): boolean =>
    holdings.copies.every((it) => it.isVariable);
  if (
    holders.every(isUnused) &&
    holders.some(({ holdings }) => holdings.ownsEverySlot && holdings.places.length === 0)
  )
    slots.add('first message');
  return [
    ...[...logs].sort().flatMap((name) => logCandidates(holders, name, priorities)),
    ...[...keys]
      .map((key, age) => ({ place: { kind: 'key', key } as const, age }))
      .sort((a, b) => (a.place.key < b.place.key ? -1 : 1)),
    ...[...slots].map((name, index) => ({
      place: { kind: 'slot', name } as const,
      age: slotOrder?.includes(name) ? index - slots.size : slots.size - 1 - index,
    })),
  ];
};

/**
 * Returns true if a column has different content at two servers that otherwise appear the same, that is, for which
 * `look` returns the same string.
 */
export const columnDistinguishesServers = (
  { cells }: StorageColumn,
  look: (id: NodeId) => string,
): boolean => {
  const seen = new Map<string, string>();
  for (const [id, { content }] of cells) {
    if (content === SNAPSHOT) continue;
    const key = look(id);
    if ((seen.get(key) ?? content) !== content) return true;
    seen.set(key, content);
  }
  return false;
};

/**
 * Returns the cluster's columns, most important first: a violation's evidence, the places that the caption is about,
 * the start of a conflict, the places in which servers differ, and then the most recently written. A server's row shows
 * as many of them as fit.
 */
export const rankStorageColumns = (
  holders: readonly ServerStoredData[],
  priorities: ColumnPriorities,
): readonly StorageColumn[] => {
  const { evidence = [], headline = [], named, pointed, keys, vectors = [] } = priorities;
  const waiting = candidatesOf(holders, priorities)
    .flatMap(({ place, age, startsConflict, isLastWrite = false }, order) => {
      const framedAt = evidence.flatMap((at) =>
        at.place && storageLocationName(at.place) === storageLocationName(place) ? at.node : [],
      );
      const isSubject =
        framedAt.length > 0 ||
        (place.kind === 'index'
          ? pointed.includes(place.index)
          : place.kind === 'key' && named.includes(place.key));
      const isFork = startsConflict === true;
      const column = { place, order, isSubject, isFork, framedAt, cells: cellsAt(holders, place) };
      const cells = [...column.cells.values()];
      const copies = cells.flatMap((cell) => cell.copies);
      const isNewest = age === 0 && copies.some(({ isVariable }) => !isVariable);
      const hasHeadline = copies.some((copy) => isAmong(copy, headline));
      const isQuoted = copies.some(({ label }) => vectors.includes(label));
      const isFixed = hasHeadline || isSubject || isQuoted || isNewest || isLastWrite;
      const rank = [
        framedAt.length > 0,
        isSubject && place.kind === 'index',
        hasHeadline,
        isSubject || isQuoted,
        startsConflict ?? isConflict(cells.map(({ content }) => content)),
        cells.some(({ discarded }) => discarded.length > 0),
        isLastWrite || (isNewest && copies.some(({ key }) => key === keys[0])),
        columnDistinguishesServers(column, () => ''),
        isNewest,
        copies.some(({ isVariable }) => isVariable),
        copies.length > 0,
      ].reduce((sum, isTrue) => 2 * sum + Number(isTrue), 0);
      return cells.length === 0 ? [] : { column, rank, age, isFixed };
    })
    .sort((a, b) => b.rank - a.rank || a.age - b.age);
  // After the best column, prefer columns that distinguish servers which still look alike in the columns chosen so far.
  const chosen = waiting.splice(0, 1);
  // Logs of different lengths already look different, because each row shows a count of its other entries.
  const lengths = new Map(holders.map(({ id, holdings }) => [id, serverLogOf(holdings)?.length]));
  const look = (id: NodeId): string =>
    [lengths.get(id), ...chosen.map(({ column }) => column.cells.get(id)?.content)].join('\t');
  while (chosen.length < MAX_SLOTS_PER_ROW && waiting.length > 0) {
    const index = waiting[0]?.isFixed
      ? 0
      : waiting.findIndex(({ column }) => columnDistinguishesServers(column, look));
    chosen.push(...waiting.splice(Math.max(0, index), 1));
  }
  return [...chosen, ...waiting].map(({ column }) => column);
};
