import type { Point, TextShape } from '../../../figures/shapes.ts';
import { textWidth } from '../../../figures/text.ts';
import { clamp, sum } from '../../../sim/data/arithmetic.ts';

/** A line that text should avoid, and how much it matters. */
export interface Stroke {
  readonly start: Point;
  readonly end: Point;
  readonly weight: number;
}

const SAMPLE_SHARES = Array.from({ length: 25 }, (_, index) => index / 24);

const halfWidthOf = ({ size, text }: TextShape): number => textWidth(text, size) / 2 + 2;

const covers = (note: TextShape, { end, start }: Stroke): boolean => {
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

/** Chooses for each note, in order, the first of its alternatives that covers least. A note without room is left out. */
export const placeNotes = (
  notes: readonly (readonly TextShape[])[],
  strokes: readonly Stroke[],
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
