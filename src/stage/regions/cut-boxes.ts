import type { ClusterMembers, CutLinks } from '../../narration/cluster.ts';
import { clientsReachingAllSides } from '../../session/network/change-side.ts';
import type { Camera } from '../../session/view/camera.ts';
import {
  boundsOf,
  convexHull,
  cornersOf,
  distance,
  distanceToSegment,
  growBox,
  interpolate,
  intersection,
  isBoxClearOfPolygon,
  type Point,
  type Segment,
} from '../layout/geometry.ts';
import { pointOnScreen, type StageLayout } from '../layout/layout.ts';
import { serverBoxesOf } from '../layout/row-slots.ts';
import type { PartitionZones, ZoneOutline } from '../partitions/boundaries.ts';
import { roundedCorners } from '../partitions/region-outline.ts';
import { polygonEdgesOf } from '../quorums/outline.ts';
import { dividingLineBetween, zoomBox } from '../sides/areas.ts';
import type { SideHeadingBox } from '../sides/headings.ts';
import { quorumOutlineReach } from '../sides/slots.ts';
import { reserveRegionHeadings } from './box-headings.ts';
import { hullOf, type RegionBox, type RegionBoxPlan, regionNameBoxOf } from './plan-boxes.ts';
import { nodesOf } from './region-groups.ts';
import type { ShownRegion } from './shown-region.ts';

/** The regions' boxes with the current partition and camera applied. */
export interface ShownRegionBoxes extends RegionBoxPlan {
  readonly regions: readonly ShownRegion[];
  /** The zones of the partition's sides. Null unless the servers are partitioned. */
  readonly zones: PartitionZones | null;
  /** The heading of each side, or a single one for the whole cluster. */
  readonly headings: readonly SideHeadingBox[];
}

/** Returns the distance between two convex hulls, neither of which contains the other. */
const gapBetweenHulls = (one: readonly Point[], other: readonly Point[]): number =>
  Math.min(
    ...polygonEdgesOf(one).flatMap((a) =>
      polygonEdgesOf(other).map((b) =>
        intersection(...a, ...b)
          ? 0
          : Math.min(distanceToSegment(a[0], ...b), distanceToSegment(b[0], ...a)),
      ),
    ),
  );

/** Returns a point's distance from the line of a clockwise hull's edge, which is negative on the hull's side. */
const distanceOutside = ({ x, y }: Point, [a, b]: Segment): number =>
  ((b.y - a.y) * (x - a.x) - (b.x - a.x) * (y - a.y)) / distance(a, b);

/**
 * Returns a region's rounded outline. If a quorum's shape around the `passing` hull of other servers would cross a
 * corner, that corner is cut off.
 */
const outlineOf = (
  region: RegionBox,
  layout: StageLayout,
  passing: readonly Point[],
): ZoneOutline => {
  const rounded = convexHull(roundedCorners(region.box));
  const reach = quorumOutlineReach(layout.metrics) + 2;
  if (isBoxClearOfPolygon(region.box, passing, reach)) return rounded;
  const contents = [
    regionNameBoxOf(region),
    ...region.clients.flatMap((id) => layout.clients.get(id)?.box ?? []),
    ...region.servers.flatMap((id) =>
      serverBoxesOf(layout, id)
        .slice(1, 2)
        .map((row) => growBox(row, -3)),
    ),
  ].flatMap(cornersOf);
  const discs = hullOf(layout, region.servers);
  const [best] = polygonEdgesOf(passing)
    .map((edge) => ({
      edge,
      room: Math.min(
        ...contents.map((point) => distanceOutside(point, edge)),
        ...discs.map((point) => distanceOutside(point, edge) - layout.metrics.radius),
      ),
    }))
    .sort((one, other) => other.room - one.room);
  if (!best || !(best.room > 0)) return rounded;
  const depthOf = (point: Point): number =>
    distanceOutside(point, best.edge) - Math.min(reach, best.room);
  return polygonEdgesOf(rounded).flatMap(([a, b]) => {
    const [from, to] = [depthOf(a), depthOf(b)];
    return [
      ...(from >= 0 ? [a] : []),
      ...(from * to < 0 ? [interpolate(a, b, from / (from - to))] : []),
    ];
  });
};

/** Returns a region's border as a boundary between two sides. */
export const regionBorderOf = ({ outline }: ShownRegion): PartitionZones['boundaries'][number] => ({
  groups: [0, 1],
  line: [...outline, ...outline.slice(0, 1)],
});

const zonesOf = (regions: readonly ShownRegion[]): PartitionZones => {
  const sides = [0, 1].map((side) => regions.filter((region) => region.side === side));
  const [west, east, third] = regions;
  return {
    areas: sides.map((own) => boundsOf(own.map(({ box }) => box))),
    outlines: new Map(sides.map((own, side) => [side, own.map(({ outline }) => outline)])),
    boundaries:
      west && east && !third
        ? [{ groups: [0, 1], line: dividingLineBetween([west.box, east.box]) }]
        : regions.filter(({ isCutOff, side }) => isCutOff && side >= 0).map(regionBorderOf),
  };
};

/**
 * Shows a partition on the regions' boxes without moving a node. The side with fewer regions is marked as cut off,
 * unless there are only two regions. Returns null if the partition has more than two sides or splits a region, if a
 * client reaches both sides, or if the sides' quorum shapes could overlap.
 */
export const partitionRegionBoxes = (
  plan: RegionBoxPlan,
  parts: readonly ClusterMembers[],
  cuts: CutLinks,
  camera: Camera,
): ShownRegionBoxes | null => {
  const { layout } = plan;
  const servers = parts.flatMap((part) => part.servers);
  const bridging = clientsReachingAllSides(
    { servers, clients: [...layout.clients.keys()] },
    cuts,
    parts,
  );
  const sides = plan.regions.map((region) =>
    parts.flatMap((part, side) =>
      nodesOf(part).some((id) => nodesOf(region).includes(id)) ? side : [],
    ),
  );
  if (parts.length > 2 || sides.some(({ length }) => length > 1)) return null;
  const hulls = parts.map((part) => hullOf(layout, part.servers));
  const [one = [], other] = hulls;
  if (
    other &&
    (bridging.length > 0 ||
      gapBetweenHulls(one, other) < 2 * quorumOutlineReach(layout.metrics) - 1)
  )
    return null;
  const count = (side: number): number => sides.filter((own) => own.includes(side)).length;
  const smaller = Number((count(0) - count(1) || one.length - (other?.length ?? 0)) > 0);
  const regions = plan.regions.map((region, index): ShownRegion => {
    const side = sides[index]?.[0] ?? -1;
    const isCutOff = side < 0 || (other !== undefined && sides.length > 2 && side === smaller);
    const outline = outlineOf(region, layout, (isCutOff && hulls[side === 0 ? 1 : 0]) || []);
    return {
      ...region,
      side,
      isCutOff,
      box: zoomBox(region.box, layout.size, camera),
      outline: outline.map((point) => pointOnScreen(point, layout.size, camera)),
    };
  });
  return {
    ...plan,
    regions,
    zones: other ? zonesOf(regions) : null,
    headings: reserveRegionHeadings(regions, parts.length),
  };
};
