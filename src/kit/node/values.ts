import { SharedList } from '../../sim/data/shared-list.ts';
import { isMap } from '../../sim/data/shared-map.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import type { NodeState } from '../../sim/run/record.ts';

/** Lists the items of a collection, or the keys and values of a map or object. */
export const childrenOf = (value: object): readonly unknown[] => {
  if (Array.isArray(value)) return value.slice();
  if (value instanceof SharedList) return value.slice(0);
  if (isMap(value)) return [...value.keys(), ...value.values()];
  if (Symbol.iterator in value) return [...(value as Iterable<unknown>)];
  const children: unknown[] = [];
  for (const key of Object.keys(value)) children.push(key, (value as Record<string, unknown>)[key]);
  return children;
};

/** Compares two lists item by item, by identity unless `isEqual` is given. */
export const isSameList = (
  one: readonly unknown[],
  other: readonly unknown[],
  isEqual?: (one: unknown, other: unknown) => boolean,
): boolean => {
  if (one.length !== other.length) return false;
  for (let index = 0; index < one.length; index++)
    if (!Object.is(one[index], other[index]) && !isEqual?.(one[index], other[index])) return false;
  return true;
};

/** Compares data by content, including maps, sets and class instances. Functions are not compared. */
export const isDeepEqual = (one: unknown, other: unknown): boolean =>
  Object.is(one, other) ||
  (typeof one === 'function' && typeof other === 'function') ||
  (isObject(one) && isObject(other) && isSameList(childrenOf(one), childrenOf(other), isDeepEqual));

/** Converts data to nested arrays in which the insertion order of maps, sets and objects does not show. */
export const inCanonicalOrder = (value: unknown): unknown => {
  if (!isObject(value)) return value;
  const isIterable = Symbol.iterator in value;
  const items = (isIterable ? [...(value as Iterable<unknown>)] : Object.entries(value)).map(
    inCanonicalOrder,
  );
  if (isIterable && !isMap(value) && !(value instanceof Set)) return items;
  return items.sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
};

/** Returns a view of an object that records which of its fields are read. */
export const trackReads = <Value extends object>(value: Value, reads: Set<PropertyKey>): Value =>
  new Proxy(value, {
    get: (target, key) => {
      reads.add(key);
      return Reflect.get(target, key);
    },
  });

/** Returns a server's variables, or null for a client's state or for null. */
export const readServerState = <State>(state: NodeState | null): State | null => {
  const context = state?.context;
  // A client's context has no `self`.
  return isObject(context) && 'self' in context ? (context as State) : null;
};
