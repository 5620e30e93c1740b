import { isMap } from './shared-map.ts';
import { isObject } from './type-guards.ts';

type Entries = readonly (readonly [key: string, value: string | number])[];

/** A table whose keys start with a node's ID usually holds sessions or progress, not clients' data. */
const BOOKKEEPING_KEY = /^[cn]\d/;

/** Returns a stored text or number, or the `value` of a version. Returns null for anything else. */
export const plainValueOf = (stored: unknown): string | number | null => {
  const value = isObject(stored) && 'value' in stored ? stored.value : stored;
  return typeof value === 'string' || typeof value === 'number' ? value : null;
};

/** Tells `{ value: 'a', time: 3 }` from a store with a key named `value`, whose members all have one type. */
const isVersion = (field: object): boolean =>
  'value' in field && Object.values(field).some((each) => typeof each !== typeof field.value);

const readTable = (field: unknown, isNamed: boolean): Entries | null => {
  if (!isObject(field)) return null;
  if (!isMap(field) && (!isNamed || Symbol.iterator in field || isVersion(field))) return null;
  const pairs = isMap(field) ? [...field] : Object.entries(field);
  const entries = pairs.flatMap(([key, stored]): Entries => {
    const value = plainValueOf(stored);
    const isData = (isNamed && typeof value === 'string') || !BOOKKEEPING_KEY.test(`${key}`);
    return value !== null && isData ? [[`${key}`, value]] : [];
  });
  return pairs.length > 0 && entries.length === 0 ? null : entries;
};

/**
 * Finds the store in a user's variables, for the stage and the Durability verdict: a table from keys to values, or to
 * versions with a `value`. A plain object counts only if it is called `values` or is among `replicaFields`.
 * Returns null if there is none.
 */
export const findStore = (
  variables: Readonly<Record<string, unknown>>,
  replicaFields?: readonly string[],
): ReadonlyMap<string, string> | null => {
  const named = 'values' in variables ? ['values'] : replicaFields;
  const tables = (named ?? Object.keys(variables))
    .map((name) => readTable(variables[name], named !== undefined))
    .filter((table) => table !== null);
  // Clients write text. Given `{ x: 'tea' }` and `{ x: 3 }`, the first is the store and the second holds its
  // versions.
  const store =
    tables.find((table) => table.some(([, value]) => typeof value === 'string')) ??
    tables.find(({ length }) => length > 0) ??
    tables[0];
  return store ? new Map(store.map(([key, value]) => [key, `${value}`])) : null;
};
