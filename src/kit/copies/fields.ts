import type { Operation } from '../../sim/clients/operation.ts';
import { isMap } from '../../sim/data/shared-map.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import type { Copy, Holdings } from '../../sim/protocol/copies.ts';
import { keyCopy, valueCopy } from './copy.ts';
import { storeHoldings } from './holdings.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A table whose keys start with a node's ID holds sessions or progress, not clients' data. */
const BOOKKEEPING_KEY = /^[cn]\d/;
const MAX_DEPTH = 3;
const MAX_PARTS = 24;

const textOf = (stored: unknown): string | null => {
  const value = isObject(stored) && 'value' in stored ? stored.value : stored;
  return typeof value === 'string' || typeof value === 'number' ? `${value}` : null;
};

/**
 * Finds the store in a user's variables: the first map from keys to values, or to versions with a `value`.
 * Returns null if there is none.
 */
export const findStore = (
  variables: Fields,
  names: readonly string[] = Object.keys(variables),
): Holdings | null => {
  const stores = names.flatMap((name) => {
    const field = variables[name];
    if (!isObject(field) || !isMap(field)) return [];
    const entries = [...field].map(([key, stored]) => [`${key}`, textOf(stored)] as const);
    const values = entries.filter(([key, value]) => value !== null && !BOOKKEEPING_KEY.test(key));
    return entries.length > 0 && values.length === 0 ? [] : [values];
  });
  return stores.length === 0 ? null : storeHoldings(stores.find(({ length }) => length > 0) ?? []);
};

const findValues = (
  data: unknown,
  outerKey: string | undefined,
  depth: number,
): readonly Copy[] => {
  if (!isObject(data) || depth > MAX_DEPTH) return [];
  const key = 'key' in data && typeof data.key === 'string' ? data.key : outerKey;
  const value = textOf(data);
  if (value !== null)
    return [key === undefined ? valueCopy(value, 'held') : keyCopy(key, value, 'held')];
  return Object.values(data)
    .slice(-MAX_PARTS)
    .flatMap((part) => findValues(part, key, depth + 1));
};

/** Finds the writes in a user's message: each `value`, with the nearest `key` or else that of the client's operation. */
export const findWrites = (message: object, operation?: Operation): readonly Copy[] =>
  findValues(message, operation && 'key' in operation ? operation.key : undefined, 0);
