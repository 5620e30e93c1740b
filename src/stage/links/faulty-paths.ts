import type { NodeId } from '../../sim/data/identifiers.ts';
import { type MessageLane, ORIGIN } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { FaultyLink } from './faulty-links.ts';
import { laneBetween, lanePath, lineBetween } from './lanes.ts';

/**
 * With more faulty links than this, each is drawn as a short stub. Whole lines would hide the cluster, and painting
 * their dashes takes longer than the rest of a frame.
 */
const MAX_WHOLE_LINES = 80;
/** How far a stub reaches from the centre of its disc, in radii. */
const STUB_RADII = 2;

/** Returns the lane of a faulty link. Only a fault in one direction needs that direction's own lane. */
export const laneOfFaultyLink = (
  layout: StageLayout,
  { from, isBothWays, to }: FaultyLink,
): MessageLane => (isBothWays ? lineBetween : laneBetween)(layout, from, to);

const stubPath = (
  { metrics: { radius }, points }: StageLayout,
  own: NodeId,
  other: NodeId,
): string => {
  const [start = ORIGIN, end = ORIGIN] = [points.get(own), points.get(other)];
  const angle = Math.atan2(end.y - start.y, end.x - start.x);
  const at = (length: number): string =>
    `${Math.round(start.x + length * Math.cos(angle))} ${Math.round(start.y + length * Math.sin(angle))}`;
  return `M${at(radius)}L${at(STUB_RADII * radius)}`;
};

/**
 * Returns each faulty link's SVG path. If there are very many, each is only a stub, at whichever end has more faulty
 * links.
 */
export const svgPathsOfFaultyLinks = (
  layout: StageLayout,
  links: readonly FaultyLink[],
): readonly string[] => {
  if (links.length <= MAX_WHOLE_LINES)
    return links.map((link) => lanePath(laneOfFaultyLink(layout, link)));
  const counts = new Map<NodeId, number>();
  const countOf = (id: NodeId): number => counts.get(id) ?? 0;
  for (const id of links.flatMap(({ from, to }) => [from, to])) counts.set(id, countOf(id) + 1);
  return links.map(({ from, to }) =>
    countOf(from) >= countOf(to) ? stubPath(layout, from, to) : stubPath(layout, to, from),
  );
};
