import {
  type Box,
  boxAround,
  boxesOverlap,
  cornersOf,
  distanceToBox,
  firstIntersection,
  growBox,
  isBoxInside,
  type MessageLane,
  moveBox,
  type Point,
  type Size,
} from '../layout/geometry.ts';
import { pointOnLane } from '../links/lanes.ts';
import type { ZoneBoundary } from '../partitions/boundaries.ts';
import { pillBox } from './pill-box.ts';

/**
 * One hop of a request's route. `anchor` is the point that its label should be near, and defaults to the arrow's
 * middle.
 */
export interface RouteArrow {
  readonly text: string;
  readonly lane: MessageLane;
  readonly anchor: Point | undefined;
}

const STEP = { x: 8, y: 4 };
const MAX_STEPS = 16;
const STEPS = Array.from({ length: 2 * MAX_STEPS + 1 }, (_, index) => index - MAX_STEPS);
/**
 * The points along each arrow that labels must leave visible, as fractions of its length, and the margin kept around
 * them.
 */
const VISIBLE = { shares: [0.25, 0.5, 0.75, 1], margin: 4 };
/** The cost, as extra distance, of a label on or beyond a partition's boundary. */
const BOUNDARY_COST = 60;
/**
 * Another arrow may be at most this much nearer to a label than the label's own arrow. That allows for a reply on the
 * same link.
 */
const MAX_LEAD = 16;
/** The weight of a label's offset from its anchor, so that among equally near positions it takes the most central. */
const CENTRE_WEIGHT = 0.2;

/**
 * Returns the centre of each arrow's label: the nearest free position, on the sender's side of a partition if possible.
 */
export const placeRouteLabels = (
  arrows: readonly RouteArrow[],
  obstacles: readonly Box[],
  boundaries: readonly ZoneBoundary[],
  { width, height }: Size,
): readonly (Point | undefined)[] => {
  const stage = { left: 0, top: 0, right: width, bottom: height };
  const middles = arrows.map(({ lane }) => pointOnLane(lane, 0.5));
  const taken = [
    ...obstacles,
    ...arrows.flatMap(({ lane }) =>
      VISIBLE.shares.map((share) =>
        boxAround(pointOnLane(lane, share), VISIBLE.margin, VISIBLE.margin),
      ),
    ),
  ];
  return arrows.map(({ lane, text, anchor = pointOnLane(lane, 0.5) }, index) => {
    const centred = pillBox(anchor, text);
    const reach = growBox(centred, MAX_STEPS * STEP.x);
    const nearby = taken.filter((box) => boxesOverlap(box, reach));
    const isBeyond = (corner: Point): boolean =>
      boundaries.some(({ line }) => firstIntersection(lane.start, corner, line) !== null);
    let best: Point | undefined;
    let least = Number.POSITIVE_INFINITY;
    for (const column of STEPS)
      for (const row of STEPS) {
        const [x, y] = [column * STEP.x, row * STEP.y];
        const box = moveBox(centred, { x, y });
        const away = distanceToBox(anchor, box) + CENTRE_WEIGHT * Math.hypot(x, y);
        if (away >= least || !isBoxInside(box, stage) || nearby.some((it) => boxesOverlap(box, it)))
          continue;
        // Skip a position that is much nearer to another arrow, where the label would be read as that arrow's.
        const own = distanceToBox(anchor, box);
        if (
          middles.some(
            (middle, other) => other !== index && distanceToBox(middle, box) < own - MAX_LEAD,
          )
        )
          continue;
        const cost = away + (cornersOf(growBox(box, 1)).some(isBeyond) ? BOUNDARY_COST : 0);
        if (cost < least) [best, least] = [{ x: anchor.x + x, y: anchor.y + y }, cost];
      }
    if (best) taken.push(pillBox(best, text));
    return best;
  });
};
