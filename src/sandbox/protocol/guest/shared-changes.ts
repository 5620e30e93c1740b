/* The versions of a `SharedList` or `SharedMap` share their storage, so two of them differ in few places. */
import { SharedList } from '../../../sim/data/shared-list.ts';
import { SharedMap } from '../../../sim/data/shared-map.ts';
import type { CollectionChange, Revision } from '../wire.ts';

type AnyList = SharedList<unknown>;
type AnyMap = SharedMap<unknown, unknown>;
type Chunk = readonly unknown[];

/** The latest frozen version that uses each storage. */
const latest = new WeakMap<object, AnyList | AnyMap>();

/** The keys of each map's storage, in order. The storage only grows, so one iterator lists them all. */
const keyLists = new WeakMap<
  object,
  { readonly keys: unknown[]; readonly rest: Iterator<unknown> }
>();

const partsOf = (map: AnyMap) => {
  const [indexes, fullChunks, tail] = map.parts as [Map<unknown, number>, Chunk[], Chunk];
  return { indexes, chunks: [...fullChunks, tail] };
};

const keyAt = (indexes: Map<unknown, number>, index: number): unknown => {
  const list = keyLists.get(indexes) ?? { keys: [], rest: indexes.keys() };
  keyLists.set(indexes, list);
  while (list.keys.length <= index) list.keys.push(list.rest.next().value);
  return list.keys[index];
};

const compareLists = (before: AnyList, after: AnyList): readonly CollectionChange[] =>
  after.length < before.length
    ? [[after.length]]
    : after.slice(before.length).map((item, index) => [before.length + index, item]);

const compareMaps = (before: AnyMap, after: AnyMap): readonly CollectionChange[] => {
  const { chunks, indexes } = partsOf(after);
  const earlierChunks = partsOf(before).chunks;
  const changes: CollectionChange[] = [];
  let start = 0;
  chunks.forEach((chunk, position) => {
    const earlier = earlierChunks[position] ?? [];
    for (let index = 0; chunk !== earlier && index < chunk.length; index++)
      if (index >= earlier.length || !Object.is(chunk[index], earlier[index]))
        changes.push([keyAt(indexes, start + index), chunk[index]]);
    start += chunk.length;
  });
  return changes;
};

/** Remembers an object that the page has too, if it is a shared collection. */
export const noteShared = (value: object): void => {
  if (value instanceof SharedList) latest.set(value.storage, value);
  else if (value instanceof SharedMap) latest.set(partsOf(value).indexes, value);
};

/** Returns a shared collection as the changes to one that has been noted, if there is such a version. */
export const findSharedChanges = (value: object): Revision | undefined => {
  if (value instanceof SharedList) {
    const original = latest.get(value.storage) as AnyList | undefined;
    return original && { original, changes: compareLists(original, value) };
  }
  if (!(value instanceof SharedMap)) return undefined;
  const original = latest.get(partsOf(value).indexes) as AnyMap | undefined;
  return original && original.size <= value.size
    ? { original, changes: compareMaps(original, value) }
    : undefined;
};
