import type { Copy, HeldLog, Holdings, Place } from '../../sim/protocol/copies.ts';

/** Names a place where a server can store a value: `index 3`, `key x`. Equal places have equal names. */
export const storageLocationName = (place: Place): string => {
  if (place.kind === 'index') return `${place.log ?? ''} index ${place.index}`.trimStart();
  return place.kind === 'key' ? `key ${place.key}` : place.name;
};

/** Returns a server's log with this name. Without a name, returns its unnamed log. */
export const serverLogOf = ({ logs }: Holdings, name = ''): HeldLog | undefined =>
  logs?.find((log) => (log.name ?? '') === name);

const indexes = new WeakMap<Holdings, ReadonlyMap<string, readonly Copy[]>>();

const byPlace = (holdings: Holdings): ReadonlyMap<string, readonly Copy[]> => {
  const known = indexes.get(holdings);
  if (known) return known;
  const index = new Map(
    holdings.places.map((place): [string, Copy[]] => [storageLocationName(place), []]),
  );
  for (const copy of holdings.copies) {
    const name = storageLocationName(copy.place);
    index.set(name, [...(index.get(name) ?? []), copy]);
  }
  indexes.set(holdings, index);
  return index;
};

/**
 * Returns the copies of values that a server stores in a place. Returns an empty list if the place is empty, and
 * undefined if the server has no such place.
 */
export const copiesAtLocation = (holdings: Holdings, place: Place): readonly Copy[] | undefined => {
  const listed = byPlace(holdings).get(storageLocationName(place));
  if (listed || place.kind === 'slot') return listed;
  if (place.kind === 'key') return holdings.ownsKey?.(place.key) ? [] : undefined;
  const log = serverLogOf(holdings, place.log);
  const copy = log && place.index <= log.length ? log.copyAt(place.index) : undefined;
  return copy ? [copy] : log && [];
};
