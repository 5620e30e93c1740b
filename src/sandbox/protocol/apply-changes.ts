/* Builds the page's copy of a collection that the sandbox has sent as the changes to an earlier one. */
import { SharedList } from '../../sim/data/shared-list.ts';
import { SharedMap } from '../../sim/data/shared-map.ts';
import { malformed } from './codec.ts';
import type { CollectionChange } from './wire.ts';

/** A new collection, with the keys and values that it has gained and lost. */
export interface Revised {
  readonly value: object;
  readonly added: readonly unknown[];
  readonly removed: readonly unknown[];
  /** The number of items that were copied. */
  readonly copiedItems: number;
}

interface Difference {
  readonly added: unknown[];
  readonly removed: unknown[];
}

const indexIn = (length: number, key: unknown): number => {
  const index = typeof key === 'object' ? -1 : Number(key);
  return Number.isInteger(index) && index >= 0 && index <= length ? index : malformed();
};

const reviseArray = (
  original: readonly unknown[],
  changes: readonly CollectionChange[],
  difference: Difference,
) => {
  const copy = [...original];
  for (const [key, value] of changes) {
    const index = indexIn(copy.length, key);
    if (index < copy.length) difference.removed.push(copy[index]);
    difference.added.push(value);
    copy[index] = value;
  }
  return copy;
};

const reviseSet = (
  original: ReadonlySet<unknown>,
  changes: readonly CollectionChange[],
  difference: Difference,
) => {
  const copy = new Set(original);
  for (const change of changes) {
    const [key] = change;
    if (copy.delete(key)) difference.removed.push(key);
    if (change.length === 1) continue;
    copy.add(key);
    difference.added.push(key);
  }
  return copy;
};

const reviseMap = (
  original: ReadonlyMap<unknown, unknown>,
  changes: readonly CollectionChange[],
  difference: Difference,
) => {
  const copy = new Map(original);
  for (const change of changes) {
    const [key, value] = change;
    if (copy.has(key)) difference.removed.push(key, copy.get(key));
    if (change.length === 1) copy.delete(key);
    else {
      copy.set(key, value);
      difference.added.push(key, value);
    }
  }
  return copy;
};

const reviseRecord = (
  original: object,
  changes: readonly CollectionChange[],
  difference: Difference,
) => {
  let copy: Record<string, unknown> = { ...original };
  for (const change of changes) {
    const [key, value] = change;
    if (typeof key !== 'string') return malformed();
    if (Object.hasOwn(copy, key)) difference.removed.push(key, copy[key]);
    if (change.length === 1) delete copy[key];
    else {
      // An assignment to this name would set the prototype.
      if (key === '__proto__') copy = { ...copy, [key]: value };
      else copy[key] = value;
      difference.added.push(key, value);
    }
  }
  return copy;
};

const reviseSharedList = (
  original: SharedList<unknown>,
  changes: readonly CollectionChange[],
  difference: Difference,
) => {
  let list = original;
  for (const change of changes) {
    const index = indexIn(list.length, change[0]);
    for (const item of list.slice(index)) difference.removed.push(item);
    const added = change.slice(1, 2);
    difference.added.push(...added);
    list = list.truncate(index).append(...added);
  }
  return list === original ? SharedList.from(list) : list;
};

const reviseSharedMap = (
  original: SharedMap<unknown, unknown>,
  changes: readonly CollectionChange[],
  difference: Difference,
) => {
  let map = original;
  for (const [key, value] of changes) {
    if (map.has(key)) difference.removed.push(key, map.get(key));
    difference.added.push(key, value);
    map = map.with(key, value);
  }
  return map === original ? SharedMap.from(map) : map;
};

/** Returns a new collection with some changes. They come from the sandbox, so an impossible one is an Error. */
export const applyChanges = (original: object, changes: readonly CollectionChange[]): Revised => {
  const difference: Difference = { added: [], removed: [] };
  const revised = (value: object, copiedItems = 0): Revised => ({
    ...difference,
    value,
    copiedItems,
  });
  if (original instanceof SharedList)
    return revised(reviseSharedList(original, changes, difference));
  if (original instanceof SharedMap) return revised(reviseSharedMap(original, changes, difference));
  if (original instanceof Set)
    return revised(reviseSet(original, changes, difference), original.size);
  if (original instanceof Map)
    return revised(reviseMap(original, changes, difference), original.size);
  if (Array.isArray(original))
    return revised(reviseArray(original, changes, difference), original.length);
  const record = reviseRecord(original, changes, difference);
  return revised(record, Object.keys(record).length);
};
