import { clamp } from '../../sim/arithmetic.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import { type Box, boxesOverlap, type Point, type Size } from '../layout/geometry.ts';
import { type Lane, laneX, laneY } from '../links/lanes.ts';

const PILL_HEIGHT = 22;
const PILL_PADDING = 7;

/** Positions to try along a lane, and then beside it, best first. */
const FRACTIONS: readonly number[] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];
const OFFSETS: readonly (readonly [widths: number, heights: number])[] = [
  [0, 0],
  [0, -0.6],
  [0, 0.6],
  [0.25, 0],
  [-0.25, 0],
  [0.48, 0],
  [-0.48, 0],
  [0, -1.3],
  [0, 1.3],
  [0, -2.1],
  [0, 2.1],
];

const characterWidth = (character: string): number => {
  if (/[ .,:()[\]ijlrtfI1-]/.test(character)) return 5.4;
  if (/[MWmw…→]/.test(character)) return 12.4;
  return /[A-Z]/.test(character) ? 9.4 : 8.2;
};

/** Returns the box of a pill, with its width estimated for the stage's small bold type. */
export const pillBox = ({ x, y }: Point, text: string): Box => {
  const half = [...text].reduce((sum, each) => sum + characterWidth(each), 0) / 2 + PILL_PADDING;
  return { left: x - half, right: x + half, top: y - PILL_HEIGHT / 2, bottom: y + PILL_HEIGHT / 2 };
};

/** A message that needs a label. */
export interface LabelRequest {
  readonly from: NodeId;
  readonly text: string;
  readonly lane: Lane;
}

/**
 * Returns the centre of each label that fits without covering anything. Every distinct text is placed
 * before any is repeated, and a broadcast is labelled once.
 */
export const placeLabels = <Request extends LabelRequest>(
  requests: readonly Request[],
  obstacles: readonly Box[],
  stage: Size,
): ReadonlyMap<Request, Point> => {
  const placed = new Map<Request, Point>();
  const taken = [...obstacles];
  const tryPlacing = (request: Request, [widths, heights]: readonly [number, number]): void => {
    const half = pillBox({ x: 0, y: 0 }, request.text).right;
    for (const fraction of FRACTIONS) {
      const centre = {
        x: clamp(laneX(request.lane, fraction) + 2 * half * widths, half, stage.width - half),
        y: clamp(
          laneY(request.lane, fraction) + PILL_HEIGHT * heights,
          PILL_HEIGHT,
          stage.height - PILL_HEIGHT,
        ),
      };
      const box = pillBox(centre, request.text);
      if (taken.some((other) => boxesOverlap(box, other))) continue;
      placed.set(request, centre);
      taken.push({ ...box, top: box.top - 2, bottom: box.bottom + 2 });
      return;
    }
  };
  const withText = ({ text }: Request): readonly Request[] =>
    [...placed.keys()].filter((other) => other.text === text);
  for (const offset of OFFSETS)
    for (const request of requests) if (withText(request).length === 0) tryPlacing(request, offset);
  for (const request of requests)
    if (withText(request).every(({ from }) => from !== request.from)) tryPlacing(request, [0, 0]);
  return placed;
};
