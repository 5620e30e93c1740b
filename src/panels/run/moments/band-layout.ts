import {
  groupAdjacent,
  type MomentBandCell,
  momentBandCellAt,
} from '../../../narration/moments.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';

/** A snap point is about as wide as a character of a cell, or two of a phase. */
const CHARACTERS_PER_SNAP_POINT = 2;
const CELL_CHARACTERS = { least: 7, most: 22 } as const;

/** Returns the room that a cell needs, so that a brief window can be read and hit. A narrow band wraps at each word. */
const textWidthOf = ({ detail, label }: MomentBandCell, isWide: boolean): number => {
  const lines = isWide ? [label, detail] : `${label} ${detail}`.split(' ');
  const longest = Math.max(...lines.map(({ length }) => length));
  return clamp(longest, CELL_CHARACTERS.least, CELL_CHARACTERS.most);
};

/** Returns the relative width of each snap point. A wide band also gives each phase room for its name. */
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

/** Returns the snap point at a position from 0 to 1, or the nearer end. */
export const snapPointAtFraction = (widths: readonly number[], share: number): number => {
  let rest = share * widths.reduce((sum, width) => sum + width);
  for (const [index, width] of widths.entries()) {
    rest -= width;
    if (rest < 0) return index;
  }
  return widths.length - 1;
};

/** Returns the snap point to which a key moves the handle: an arrow by cell, or with Shift by snap point. Null for any other key. */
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
