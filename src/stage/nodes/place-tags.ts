import type { NodeId } from '../../sim/data/identifiers.ts';
import { textWidth } from '../labels/text-fit.ts';
import {
  type Box,
  boxAround,
  distance,
  distanceToBox,
  ORIGIN,
  type Point,
  type Segment,
  segmentMeetsBox,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { badgeDirection } from '../layout/row-slots.ts';
import { pointAtDistanceAndAngle } from '../quorums/outline.ts';
import { boxBeyondPoint, centreOf, isBoxUnobstructed } from '../quorums/place-label.ts';
import type { QuorumSurroundings } from '../quorums/place-quorums.ts';
import type { StageViewModel } from '../stage-view.ts';
import { tagCentre } from './glyph-geometry.ts';

/** The size of the tag “behind”. */
export const LAGGING_TAG_SIZE = { width: textWidth('behind') + 6, height: 16 } as const;

/** The gaps to try between a disc and its tag. The last is wide enough to clear a badge. */
const GAPS = [2, 0.25, 10];
/** How far the ring of a leader, or of a server in the deciding quorum, runs outside its disc. */
const OUTER_RING = 6;
const BADGE_RADIUS = 11;
const DIRECTIONS = 24;
/** The directions to try for a tag: above the disc, below it, and then further and further round from the top. */
const ANGLES = [0, DIRECTIONS / 2]
  .concat(Array.from({ length: DIRECTIONS / 2 - 1 }, (_, step) => [step + 1, -step - 1]).flat())
  .map((step) => (2 * Math.PI * step) / DIRECTIONS - Math.PI / 2);

/** What a tag keeps clear of. */
export type TagObstacles = Omit<QuorumSurroundings, 'obstacles'>;

/** Returns the boxes of the badges on a disc's edge: suspected, slow disk, paused and Byzantine. */
const badgeBoxes = ({ labels, nodes }: StageViewModel, layout: StageLayout, id: NodeId): Box[] => {
  const centre = layout.points.get(id) ?? ORIGIN;
  const turn = (badgeDirection(layout, id) * Math.PI) / 4;
  return [
    ...(labels.get(id)?.suspicion ? [0] : []),
    ...(nodes.get(id)?.slowDiskMicros ? [Math.PI] : []),
    ...(nodes.get(id)?.status === 'paused' ? [turn - Math.PI / 2] : []),
    ...(nodes.get(id)?.traitor ? [-turn - Math.PI / 2] : []),
  ].map((angle) =>
    boxAround(
      pointAtDistanceAndAngle(centre, layout.metrics.radius, angle),
      BADGE_RADIUS,
      BADGE_RADIUS,
    ),
  );
};

const segmentsOf = (line: readonly Point[]): readonly Segment[] =>
  line.slice(1).map((to, index) => [line[index] ?? to, to]);

const misses = (segments: readonly Segment[], box: Box): boolean =>
  !segments.some(([from, to]) => segmentMeetsBox(from, to, box));

/**
 * Places each server's “behind” tag just outside its ring, nearer to that server than to any other, and off the links
 * where there is room. A server that is hemmed in on every side has its tag on its upper edge.
 */
export const placeLaggingTags = (
  ids: readonly NodeId[],
  view: StageViewModel,
  { boundaries, layout, links, sides, texts }: TagObstacles,
): ReadonlyMap<NodeId, Box> => {
  const { metrics, points, reserved = [], size } = layout;
  const borders = boundaries.flatMap(({ line }) => segmentsOf(line));
  const rings = view.members.servers.map((id) => {
    const appearance = view.nodes.get(id);
    const radius = metrics.radius + (appearance?.leads || appearance?.settled ? OUTER_RING : 0);
    return { id, centre: points.get(id) ?? ORIGIN, radius };
  });
  const words = [
    // Leave out the discs' boxes, which are square and would keep a tag out of their empty corners.
    ...texts.filter((box) => rings.every(({ centre }) => distance(centreOf(box), centre) > 1)),
    ...rings.flatMap(({ id }) => badgeBoxes(view, layout, id)),
    ...sides.flatMap(({ countLines }) => countLines),
  ];
  const placed = new Map<NodeId, Box>();
  for (const { centre, id, radius } of rings.filter((ring) => ids.includes(ring.id))) {
    const taken = [...words, ...placed.values()];
    const free = GAPS.flatMap((gap) =>
      ANGLES.map((angle) =>
        boxBeyondPoint(
          pointAtDistanceAndAngle(centre, radius + gap, angle),
          angle,
          LAGGING_TAG_SIZE,
        ),
      ),
    ).filter(
      (box) =>
        isBoxUnobstructed(box, taken, size) &&
        misses(borders, box) &&
        rings.every(
          (ring) =>
            distanceToBox(ring.centre, box) >= Math.max(ring.radius, distanceToBox(centre, box)),
        ),
    );
    const roomy = free.filter((box) => isBoxUnobstructed(box, reserved, size));
    const edge = { x: centre.x, y: centre.y + tagCentre(metrics) };
    placed.set(
      id,
      roomy.find((box) => misses(links, box)) ??
        roomy[0] ??
        free[0] ??
        boxAround(edge, LAGGING_TAG_SIZE.width / 2, LAGGING_TAG_SIZE.height / 2),
    );
  }
  return placed;
};
