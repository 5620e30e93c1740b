import type { FigurePoint, TextShape } from '../../../figures/shapes.ts';
import { textWidth } from '../../../figures/text.ts';
import { clamp, sum } from '../../../sim/data/arithmetic.ts';

/** A line that labels should not cover. `weight` is the cost of covering it. */
export interface LineToAvoid {
  readonly start: FigurePoint;
  readonly end: FigurePoint;
  readonly weight: number;
}

const SAMPLE_SHARES = Array.from({ length: 25 }, (_, index) => index / 24);

const halfWidthOf = ({ size, text }: TextShape): number => textWidth(text, size) / 2 + 2;

const covers = (note: TextShape, { end, start }: LineToAvoid): boolean => {
  const reach = halfWidthOf(note);
  return SAMPLE_SHARES.some(
    (share) =>
      Math.abs(start.x + share * (end.x - start.x) - note.x) < reach &&
      Math.abs(start.y + share * (end.y - start.y) - note.y) < note.size / 2,
  );
};

const collide = (one: TextShape, other: TextShape): boolean =>
  Math.abs(one.x - other.x) < halfWidthOf(one) + halfWidthOf(other) &&
  Math.abs(one.y - other.y) <= one.size;

const WORD_GAP = 4;

/**
 * Pushes a row of labels away from `edge`, rightwards if `sign` is 1 and leftwards if it is -1, until none overlaps the
 * previous one.
 */
const push = (notes: readonly TextShape[], edge: number, sign: 1 | -1): readonly TextShape[] => {
  let free = sign * edge;
  const pushed = (sign > 0 ? notes : notes.toReversed()).map((note) => {
    const x = Math.max(sign * note.x, free + halfWidthOf(note));
    free = x + halfWidthOf(note) + WORD_GAP;
    return { ...note, x: sign * x };
  });
  return sign > 0 ? pushed : pushed.toReversed();
};

/**
 * Spreads a row of labels evenly to both sides until they do not overlap, keeping them in order between `left` and
 * `right`.
 */
export const spaceOutLabels = (
  notes: readonly TextShape[],
  left: number,
  right: number,
): readonly TextShape[] => {
  const leftwards = push(notes, right, -1);
  const even = push(notes, left, 1).map((note, index) => ({
    ...note,
    x: (note.x + (leftwards[index]?.x ?? note.x)) / 2,
  }));
  return push(push(even, left, 1), right, -1);
};

/**
 * Chooses a position for each label, in order, from its list of candidates. It takes the first candidate that covers
 * the least weight of lines and overlaps no earlier label. A label with no such candidate is omitted.
 */
export const placeWaitLabels = (
  notes: readonly (readonly TextShape[])[],
  strokes: readonly LineToAvoid[],
  left: number,
  right: number,
): readonly TextShape[] => {
  const placed: TextShape[] = [];
  for (const alternatives of notes) {
    const [best] = alternatives
      .map((note) => ({
        ...note,
        x: clamp(note.x, left + halfWidthOf(note), right - halfWidthOf(note)),
      }))
      .filter((note) => !placed.some((other) => collide(note, other)))
      .map((note) => ({
        note,
        cost: sum(strokes.map((stroke) => (covers(note, stroke) ? stroke.weight : 0))),
      }))
      .sort((one, other) => one.cost - other.cost);
    if (best) placed.push(best.note);
  }
  return placed;
};
