import { byNodeNumber, type Micros, TOMBSTONE } from '../../../kit/internal.ts';

/** Identifies a write of a key by its coordinator and that coordinator's counter. */
export interface Dot {
  readonly by: string;
  readonly count: number;
}

/** One value of a key; null for a tombstone. */
export interface Version {
  readonly dot: Dot;
  readonly value: string | null;
  /** The timestamp from the coordinator's clock. */
  readonly time: Micros;
}

/**
 * A version vector with exceptions: each coordinator's highest counter, followed by any missing counters.
 * `{ n1: [5, 3] }` contains writes 1, 2, 4 and 5 of n1. Clients use it as their causal context.
 */
export type VersionVector = Readonly<Record<string, readonly number[]>>;

/** The current versions of a key, and a vector of all writes seen, including superseded ones. */
export interface Item {
  readonly versions: readonly Version[];
  readonly known: VersionVector;
}

/** The way in which versions are ordered. */
export type Scheme = 'dotted' | 'vector' | 'lww';

export const emptyItem: Item = { versions: [], known: {} };

const has = ([upTo = 0, ...missing]: readonly number[] = [], count: number): boolean =>
  count <= upTo && !missing.includes(count);

export const includes = (writes: VersionVector, { by, count }: Dot): boolean =>
  has(writes[by], count);

/** Returns a coordinator's highest counter. */
export const countOf = (writes: VersionVector, by: string): number => writes[by]?.[0] ?? 0;

const joined = (
  one: readonly number[] = [0],
  other: readonly number[] = [0],
): readonly number[] => {
  const [more, less] = (one[0] ?? 0) >= (other[0] ?? 0) ? [one, other] : [other, one];
  const [upTo = 0, ...missing] = more;
  return [upTo, ...missing.filter((count) => !has(less, count))];
};

const inOrder = (names: Iterable<string>): readonly string[] => [...new Set(names)].sort();

/** Returns the union of two vectors. */
export const union = (one: VersionVector, other: VersionVector): VersionVector =>
  Object.fromEntries(
    inOrder([...Object.keys(one), ...Object.keys(other)]).map((by) => [
      by,
      joined(one[by], other[by]),
    ]),
  );

/** Adds a write to a vector. */
export const withDot = (writes: VersionVector, { by, count }: Dot): VersionVector => {
  const [upTo = 0, ...missing] = writes[by] ?? [];
  const skipped = Array.from({ length: Math.max(0, count - upTo - 1) }, (_, i) => upTo + 1 + i);
  const counts = [Math.max(upTo, count), ...missing.filter((each) => each !== count), ...skipped];
  return union({ ...writes, [by]: counts }, {});
};

/** Removes writes from a vector. */
export const without = (writes: VersionVector, dots: readonly Dot[]): VersionVector =>
  Object.fromEntries(
    Object.entries(writes).map(([by, counts]) => [
      by,
      [...counts, ...dots.flatMap((dot) => (dot.by === by ? dot.count : []))],
    ]),
  );

/** Returns whether the first vector contains every write of the second. */
export const covers = (larger: VersionVector, smaller: VersionVector): boolean =>
  Object.keys(smaller).every((by) => {
    const both = joined(larger[by], smaller[by]);
    const own = larger[by] ?? [0];
    return both[0] === own[0] && both.length === own.length;
  });

export const formatDot = ({ by, count }: Dot): string => `${by}.${count}`;

/** Returns the node number of a write's coordinator. */
export const coordinatorNumber = ({ by }: Pick<Dot, 'by'>): number =>
  Number(by.slice(1).split('-')[0]);

/** Returns a string that is equal for items with the same versions. */
export const digestOf = ({ versions }: Item): string =>
  versions.map(({ dot }) => formatDot(dot)).join(' ');

export const isSameDot = (one: Dot, other: Dot | null): boolean =>
  one.by === other?.by && one.count === other.count;

const sorted = (versions: readonly Version[]): readonly Version[] =>
  versions.toSorted(({ dot: a }, { dot: b }) =>
    // A node that lost its disk has several IDs with the same number.
    coordinatorNumber(a) === coordinatorNumber(b)
      ? byNodeNumber(a.by, b.by) || a.count - b.count
      : coordinatorNumber(a) - coordinatorNumber(b),
  );

/** Keeps the version with the highest timestamp. Ties are broken by node number, then by counter. */
const latest = (versions: readonly Version[]): readonly Version[] =>
  sorted(versions)
    .toReversed()
    .toSorted((a, b) => b.time - a.time)
    .slice(0, 1);

/**
 * Applies a write (`update` in Preguiça et al.). With dots it supersedes the versions in `context`. With a
 * plain vector it supersedes all versions or none.
 */
export const applyWrite = (
  item: Item,
  version: Version,
  context: VersionVector,
  scheme: Scheme,
): Item => {
  const known = withDot(union(item.known, context), version.dot);
  const remaining = (): readonly Version[] => {
    switch (scheme) {
      case 'dotted':
        return item.versions.filter(({ dot }) => !includes(context, dot));
      case 'vector':
        return covers(context, item.known) ? [] : item.versions;
      case 'lww':
        return item.versions;
    }
  };
  const versions = [...remaining(), version];
  return { versions: scheme === 'lww' ? latest(versions) : sorted(versions), known };
};

/** Merges two items (`sync` in Preguiça et al.). Returns the first item itself if nothing changes. */
export const mergeItems = (one: Item, other: Item, scheme: Scheme): Item => {
  const known = union(one.known, other.known);
  const isIn = (version: Version, { versions }: Item): boolean =>
    versions.some((each) => isSameDot(each.dot, version.dot));
  const fresh = other.versions.filter((version) => !isIn(version, one));
  const choose = (): readonly Version[] => {
    switch (scheme) {
      case 'dotted':
        return [
          ...one.versions.filter(
            (version) => isIn(version, other) || !includes(other.known, version.dot),
          ),
          ...fresh.filter(({ dot }) => !includes(one.known, dot)),
        ];
      case 'vector':
        if (covers(one.known, other.known)) return one.versions;
        return covers(other.known, one.known) ? other.versions : [...one.versions, ...fresh];
      case 'lww':
        return latest([...one.versions, ...fresh]);
    }
  };
  const versions = sorted(choose());
  const item = { versions, known };
  return digestOf(item) === digestOf(one) && covers(one.known, other.known) ? one : item;
};

/** Returns the distinct values that a client reads. A deletion shows only beside a sibling. */
export const clientValues = ({ versions }: Item): readonly string[] => {
  const values = [...new Set(versions.map(({ value }) => value))];
  return values.flatMap((value) => value ?? (values.length > 1 ? TOMBSTONE : []));
};

/** Returns the value that a client reads, with siblings separated by commas; null if there is none. */
export const clientValue = (item: Item): string | null => {
  const values = clientValues(item);
  return values.length === 0 ? null : values.join(',');
};

/** Formats an item as `x=1`, `x={1, 2}`, `x=deleted` or `x=nothing`. */
export const formatItem = (key: string, item: Item): string => {
  const values = [...new Set(item.versions.map(({ value }) => value ?? 'deleted'))];
  return `${key}=${values.length > 1 ? `{${values.join(', ')}}` : (values[0] ?? 'nothing')}`;
};
