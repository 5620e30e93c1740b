import { clamp } from '../../sim/data/arithmetic.ts';
import { type Box, distance, pathThrough, type Segment } from '../layout/geometry.ts';
import { circleExitPoint, rectangleExitPoint } from '../links/lanes.ts';
import { centreOf } from '../quorums/place-label.ts';
import type { EvidenceOutline } from './frames.ts';

/** How far inside a violation's label its tail (the pointer to the evidence) starts. */
const INSET = { x: 12, y: 8 } as const;
const HALF_WIDTH = 4.5;
/** Two tails count as one straight line if the cosine of their angle is below this, which is about 140°. */
const IN_LINE_COSINE = -0.75;

/** Returns the tail from a label to the edge of a frame. */
export const calloutTailOf = (label: Box, { box, kind }: EvidenceOutline): Segment => {
  const centre = centreOf(box);
  const base = {
    x: clamp(centre.x, label.left + INSET.x, label.right - INSET.x),
    y: clamp(centre.y, label.top + INSET.y, label.bottom - INSET.y),
  };
  const half = box.right - centre.x;
  return [
    base,
    kind === 'disc'
      ? circleExitPoint(centre, base, half)
      : rectangleExitPoint(centre, base, half, box.bottom - centre.y),
  ];
};

/** Returns whether two tails point in opposite directions, and so could be taken for a link. */
export const areTailsCollinear = (tails: readonly Segment[]): boolean => {
  const [one = 0, other = one] = tails.map(([from, to]) =>
    Math.atan2(to.y - from.y, to.x - from.x),
  );
  return Math.cos(one - other) < IN_LINE_COSINE;
};

/** Returns the path of a tail, which tapers so that it is not taken for a link. */
export const taperedTailPathOf = ([base, tip]: Segment): string => {
  const share = HALF_WIDTH / Math.max(1, distance(base, tip));
  const [x, y] = [(tip.y - base.y) * share, (base.x - tip.x) * share];
  return pathThrough(
    [tip, { x: base.x + x, y: base.y + y }, { x: base.x - x, y: base.y - y }],
    true,
  );
};
