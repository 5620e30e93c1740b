import { clamp } from '../../sim/data/arithmetic.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { CHIP_DIMENSIONS, MAX_ROW_WIDTH } from '../chips/chip-geometry.ts';
import { type Box, boundsOf, boxesOverlap, ORIGIN, type Point } from '../layout/geometry.ts';
import { MIN_NODE_GAP, type NodeMetrics } from '../layout/node-metrics.ts';
import { ROW_SLOT_GAP, type RowSlot, serverBoxesAt } from '../layout/row-slots.ts';
import { heightOf, widthOf } from '../sides/areas.ts';
import { quorumOutlineReach, type ServerSlot, SIDE_PADDING } from '../sides/slots.ts';
import { BOX_GAP, type RegionHeightBand } from './tiers.ts';

/** Servers on an ellipse, with their rows of chips outside it. */
export interface EllipseLayout {
  readonly slots: ReadonlyMap<NodeId, Required<ServerSlot>>;
  readonly centreX: number;
  readonly rowWidth: number;
}

/** A server on an ellipse whose half width is 1. */
interface UnitSlot extends Point {
  readonly id: NodeId;
  readonly tier: RegionHeightBand;
}

/**
 * The widths of a server's row of chips. The ellipse grows beyond its least width only while the rows keep their
 * `ample` width.
 */
export const ROW_WIDTH = { least: 124, ample: 176 } as const;
/**
 * The least length of a link within a region (`local`) and between two regions (`remote`), and a link's least distance
 * from a third disc.
 */
const LINK = { local: 26, remote: 44, clearance: 6 };
/** The half width that the ellipse takes if it can, as a fraction of the boxes' height or width, whichever gives more. */
const AMPLE_HALF_WIDTH = { ofHeight: 0.5, ofWidth: 0.17 };
/** The ellipse may shift off centre by this fraction of the width, to make room for clients' cards on one side. */
const MAX_SHIFT = 0.1;
/** The furthest that a row may be moved from its disc. Any further, it would no longer seem to belong to that disc. */
const MAX_SETBACK = 88;

/**
 * Returns the servers' positions on an ellipse whose half width is 1. The highest and lowest servers are where they
 * would be on a regular polygon.
 */
const unitSlotsOf = (tiers: readonly RegionHeightBand[]): readonly UnitSlot[] => {
  const levels = tiers.flatMap((tier) => tier.levels.map((level) => ({ ...level, tier })));
  const ys = levels.map(({ y }) => y);
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
  const last = Math.cos(Math.PI / Math.max(2, levels.length));
  const first = levels.some(({ flank }) => flank === 0) ? -1 : -last;
  return levels.map(({ flank, id, tier, y }) => {
    const sine = first + ((last - first) * (y - top)) / (bottom - top || 1);
    return { id, tier, y, x: flank * Math.sqrt(1 - sine ** 2) };
  });
};

/** Returns the factor by which x must be stretched for two points to be this far apart. */
const stretchApart = (a: Point, b: Point, gap: number): number =>
  Math.abs(a.y - b.y) >= gap ? 0 : Math.sqrt(gap ** 2 - (a.y - b.y) ** 2) / Math.abs(a.x - b.x);

/** Returns the factor by which x must be stretched for a point to be this far from the line through two others. */
const stretchOffLine = (point: Point, a: Point, b: Point, gap: number): number => {
  if (a === b) return stretchApart(point, a, gap);
  const cross = (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x);
  const excess = cross ** 2 - (gap * (b.x - a.x)) ** 2;
  return excess > 0 ? (gap * Math.abs(b.y - a.y)) / Math.sqrt(excess) : Number.POSITIVE_INFINITY;
};

/**
 * Returns the least half width of the ellipse at which each server is inside its region's box, clear of the link
 * between its two neighbours, and clear of the outline of a quorum of the other regions. An ellipse is convex, so no
 * other link comes nearer.
 */
const leastHalfWidth = (slots: readonly UnitSlot[], metrics: NodeMetrics): number => {
  const reach = quorumOutlineReach(metrics);
  const needs = slots.flatMap((slot, index) => {
    const others = [...slots.slice(index + 1), ...slots.slice(0, index)];
    const remote = others.filter(({ tier }) => tier !== slot.tier);
    const clearOf = ([next, ...rest]: readonly UnitSlot[], gap: number): number =>
      next ? stretchOffLine(slot, next, rest.at(-1) ?? next, gap) : 0;
    // With only two regions, the gap between their boxes already keeps a server clear of the other region's quorum.
    const isOneOfTwo = remote.every(({ tier }) => tier === remote[0]?.tier);
    return [
      slot.tier.flank === 0 ? 0 : (reach + BOX_GAP / 2 + 1) / Math.abs(slot.x),
      clearOf(
        others.slice(0, 1),
        2 * metrics.radius + (others[0] === remote[0] ? LINK.remote : LINK.local),
      ),
      clearOf(others, metrics.radius + LINK.clearance),
      isOneOfTwo ? 0 : clearOf(remote, 2 * reach),
    ];
  });
  return Math.max(...needs);
};

/**
 * Returns how far a row must move away from its disc, so that a quorum's outline from this server to `other` misses it.
 */
const setbackFor = (point: Point, other: Point, metrics: NodeMetrics): number => {
  const outwards = (other.x - point.x) * (point.x < 0 ? -1 : 1);
  if (outwards <= 0) return 0;
  const slope = outwards / Math.abs(other.y - point.y);
  const reach =
    quorumOutlineReach(metrics) * Math.hypot(1, slope) + (slope * CHIP_DIMENSIONS.height) / 2;
  return clamp(reach - metrics.radius - ROW_SLOT_GAP, 0, outwards);
};

/**
 * Lays out the servers on an ellipse of this half width, and gives their rows the room between the ellipse and the
 * clients' cards or the stage's edge.
 */
const stretchTo = (
  halfWidth: number,
  units: readonly UnitSlot[],
  area: Box,
  metrics: NodeMetrics,
): EllipseLayout => {
  const middle = (area.left + area.right) / 2;
  const points = units.map(({ x, y }) => ({ x: x * halfWidth, y }));
  const rooms = { left: widthOf(area), right: widthOf(area) };
  const slots = units.map(({ id, tier }, index) => {
    const point = points[index] ?? ORIGIN;
    const side = point.x < 0 ? 'left' : 'right';
    const setback = Math.max(...points.map((other) => setbackFor(point, other, metrics)));
    const rowSlot: RowSlot = { side, setback, width: 0 };
    const row = boundsOf(serverBoxesAt(metrics, point, rowSlot).slice(1));
    const beside = tier.cards.find(
      ([, { box }]) =>
        box.left < middle === (side === 'left') && box.top < row.bottom && row.top < box.bottom,
    );
    const taken = SIDE_PADDING + (beside ? beside[1].width + MIN_NODE_GAP : 0);
    rooms[side] = Math.min(rooms[side], widthOf(area) / 2 - taken - Math.abs(row.left));
    return { id, point, rowSlot };
  });
  const wanted = Math.min(MAX_ROW_WIDTH, (rooms.left + rooms.right) / 2);
  const limit = MAX_SHIFT * widthOf(area);
  const shift = clamp(
    Math.max(0, wanted - rooms.left) - Math.max(0, wanted - rooms.right),
    -limit,
    limit,
  );
  const rowWidth = Math.floor(Math.min(MAX_ROW_WIDTH, rooms.left + shift, rooms.right - shift));
  const centreX = middle + shift;
  return {
    centreX,
    rowWidth,
    slots: new Map(
      slots.map(({ rowSlot, id, point: { x, y } }) => [
        id,
        { point: { x: centreX + x, y }, rowSlot: { ...rowSlot, width: rowWidth } },
      ]),
    ),
  };
};

const hasClearRows = ({ rowWidth, slots }: EllipseLayout, metrics: NodeMetrics): boolean => {
  const all = [...slots.values()];
  const parts = all.map(({ rowSlot, point }) => serverBoxesAt(metrics, point, rowSlot));
  return (
    rowWidth >= ROW_WIDTH.least &&
    all.every(({ rowSlot: { setback = 0 } }) => setback <= MAX_SETBACK) &&
    !parts.some((own, index) =>
      parts[index + 1]?.some((other) => own.some((box) => boxesOverlap(box, other))),
    )
  );
};

/**
 * Places the servers on an ellipse, at the heights that their tiers give. Returns null if that leaves no room for their
 * rows.
 */
export const fitEllipse = (
  tiers: readonly RegionHeightBand[],
  area: Box,
  metrics: NodeMetrics,
): EllipseLayout | null => {
  const units = unitSlotsOf(tiers);
  const least = leastHalfWidth(units, metrics);
  if (2 * least > widthOf(area)) return null;
  const narrow = stretchTo(least, units, area, metrics);
  if (narrow.rowWidth < ROW_WIDTH.least) return null;
  const ample = Math.max(
    least,
    AMPLE_HALF_WIDTH.ofHeight * heightOf(area),
    AMPLE_HALF_WIDTH.ofWidth * widthOf(area),
  );
  const lack = Math.max(0, ROW_WIDTH.ample - stretchTo(ample, units, area, metrics).rowWidth);
  const wide = stretchTo(Math.max(least, ample - lack), units, area, metrics);
  return [wide, narrow].find((ellipse) => hasClearRows(ellipse, metrics)) ?? null;
};
