import { isSameValue } from '../../sim/data/same-value.ts';
import { isMap } from '../../sim/data/shared-map.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import { describeValue } from '../describe.ts';

/** A value and the server that holds it. */
interface Held {
  readonly server: string;
  readonly value: unknown;
}

/** The number of missing items that a sentence lists. */
const MOST_LISTED = 5;

const entriesOf = (value: object): ReadonlyMap<string, unknown> =>
  new Map(
    (isMap(value) ? [...value] : Object.entries(value)).map(([key, item]) => [`${key}`, item]),
  );

const format = (value: unknown): string => {
  if (!isObject(value)) return describeValue(value === undefined ? null : String(value));
  return describeValue(
    JSON.stringify(value, (_, item: unknown) =>
      isObject(item) && Symbol.iterator in item ? [...(item as Iterable<unknown>)] : item,
    ),
  );
};

/** Names the items of a set or list that `holder` has and `other` lacks, or returns null. */
const describeMissing = (path: string, holder: Held, other: Held): string | null => {
  const [held, others] = [holder, other].map(({ value }) =>
    value instanceof Set || Array.isArray(value) ? [...value] : undefined,
  );
  if (held === undefined || others === undefined) return null;
  const missing = held.filter((item) => !others.some((each) => isSameValue(item, each)));
  if (missing.length === 0) return null;
  const listed = missing.slice(0, MOST_LISTED).map(format).join(', ');
  const more = missing.length > MOST_LISTED ? ` and ${missing.length - MOST_LISTED} more` : '';
  return `${holder.server} holds ${listed}${more} in ${path}, which ${other.server} lacks`;
};

/** Describes the first difference between two servers' values at a path such as `values.x`, or returns null. */
export const describeFieldDifference = (path: string, one: Held, other: Held): string | null => {
  if (Object.is(one.value, other.value)) return null;
  if (!isObject(one.value) || !isObject(other.value))
    return `${one.server} holds ${path} = ${format(one.value)} and ${other.server} holds ${path} = ${format(other.value)}`;
  const missing = describeMissing(path, one, other) ?? describeMissing(path, other, one);
  if (missing !== null) return missing;
  const [ones, others] = [entriesOf(one.value), entriesOf(other.value)];
  for (const key of new Set([...ones.keys(), ...others.keys()])) {
    const difference = describeFieldDifference(
      Array.isArray(one.value) ? `${path}[${key}]` : `${path}.${key}`,
      { ...one, value: ones.get(key) },
      { ...other, value: others.get(key) },
    );
    if (difference !== null) return difference;
  }
  return null;
};
