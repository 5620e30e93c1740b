import { LISTED_COPIES } from '../../kit/copies/holdings.ts';
import {
  type ServerStoredData,
  type StorageColumn,
  serverLogOf,
  storageLocationName,
} from '../../session/view/columns.ts';
import { sum } from '../../sim/data/arithmetic.ts';
import type { Copy } from '../../sim/protocol/copies.ts';

/** A count of the values and log entries that a server holds but its row does not show. */
export interface HiddenCopies {
  readonly count: number;
  /** False if the server lists only its latest messages, and so may have more. */
  readonly isExact: boolean;
  /** The colour of the latest hidden value. */
  readonly colour: Copy['colour'];
}

/** Counts a server's values and log entries outside the columns shown. Its variables are not counted. */
export const countHiddenCopies = (
  { id, holdings }: ServerStoredData,
  shown: readonly StorageColumn[],
): HiddenCopies => {
  const isInLog = ({ place }: Copy): boolean =>
    place.kind === 'index' && place.index <= (serverLogOf(holdings, place.log)?.length ?? 0);
  const names = shown.map(({ place }) => storageLocationName(place));
  const hidden = holdings.copies.filter(
    ({ isVariable, place }) => !isVariable && !names.includes(storageLocationName(place)),
  );
  const entries = sum((holdings.logs ?? []).map(({ length, holes = 0 }) => length - holes));
  const shownEntries = shown.filter(({ cells }) => cells.get(id)?.copies.some(isInLog)).length;
  return {
    count: entries - shownEntries + hidden.filter((copy) => !isInLog(copy)).length,
    isExact: holdings.copies.filter(({ place }) => place.kind === 'slot').length < LISTED_COPIES,
    colour:
      hidden.findLast(({ colour }) => typeof colour === 'object' && 'epoch' in colour)?.colour ??
      'neutral',
  };
};

/** Returns `3 more`, or `3…` where room is short. `+3` would read as a counter's increment. */
export const hiddenCopiesText = (
  { count, isExact }: Pick<HiddenCopies, 'count' | 'isExact'>,
  isBrief: boolean,
): string => {
  if (count === 0) return '';
  const number = isExact ? `${count}` : '';
  return isBrief ? `${number}…` : `${number} more`.trimStart();
};
