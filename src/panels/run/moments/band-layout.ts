import {
  groupAdjacent,
  type MomentBandCell,
  momentBandCellAt,
} from '../../../narration/moments.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';

/**
 * Widths in the band are relative. One unit is the width of a snap point, of one character of a cell's text, or of this
 * many characters of a phase's name.
 */
const CHARACTERS_PER_SNAP_POINT = 2;
const CELL_CHARACTERS = { least: 7, most: 22 } as const;

/**
 * Returns the width, in characters, that a cell needs for its text, so that even a cell for a very short period can be
 * read and clicked. In a narrow band the text wraps at every word.
 */
const textWidthOf = ({ detail, label }: MomentBandCell, isWide: boolean): number => {
  const lines = isWide ? [label, detail] : `${label} ${detail}`.split(' ');
  const longest = Math.max(...lines.map(({ length }) => length));
  return clamp(longest, CELL_CHARACTERS.least, CELL_CHARACTERS.most);
};

/**
 * Returns the relative width of each snap point (a moment to which the action can be moved). A wide band also gives
 * each phase room for its name.
 */
export const snapPointWidthsOf = (
  band: readonly MomentBandCell[],
  isWide: boolean,
): readonly number[] => {
  const needs = groupAdjacent(
    band.flatMap(({ snapPoints }) => snapPoints),
    ({ phase }) => phase,
  ).flatMap((group) =>
    group.map(({ phase }) => Math.max(1, phase.length / CHARACTERS_PER_SNAP_POINT / group.length)),
  );
  return band.flatMap((cell) => {
    const { firstIndex, snapPoints } = cell;
    const own = needs.slice(firstIndex, firstIndex + snapPoints.length);
    const total = own.reduce((sum, need) => sum + need);
    return own.map((need) => (need / total) * (textWidthOf(cell, isWide) + (isWide ? total : 0)));
  });
};

/**
 * Returns the index of the snap point at a position from 0 to 1 along the band. A position outside that range gives the
 * nearer end.
 */
export const snapPointAtFraction = (widths: readonly number[], share: number): number => {
  let rest = share * widths.reduce((sum, width) => sum + width);
  for (const [index, width] of widths.entries()) {
    rest -= width;
    if (rest < 0) return index;
  }
  return widths.length - 1;
};

/**
 * Returns the index of the snap point to which a key moves the handle, or null if the key does not move it. An arrow
 * key moves to the adjacent cell, or with Shift to the adjacent snap point.
 */
export const snapPointAfterKey = (
  band: readonly MomentBandCell[],
  index: number,
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
): number | null => {
  const { firstIndex = 0, snapPoints = [] } = momentBandCellAt(band, index) ?? {};
  const lastIndex = band.flatMap((cell) => cell.snapPoints).length - 1;
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return Math.max(0, (shiftKey ? index : firstIndex) - 1);
    case 'ArrowRight':
    case 'ArrowUp':
      return Math.min(lastIndex, shiftKey ? index + 1 : firstIndex + snapPoints.length);
    case 'Home':
      return 0;
    case 'End':
      return lastIndex;
    default:
      return null;
  }
};
