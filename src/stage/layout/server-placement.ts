import type { Box, Point } from './geometry.ts';
import type { NodeMetrics } from './node-metrics.ts';

const FLATTEST_ELLIPSE = 1.9;
/**
 * However low the stage is, an ellipse's horizontal radius may be this large, so that three rows of two chips fit side
 * by side.
 */
const MIN_RADIUS_X = 160;

const bulged = (share: number, bulge: number): number =>
  bulge === 1 ? share : Math.sign(share) * Math.abs(share) ** bulge;

/** The number of segments used to measure the arc length of a quarter ellipse. */
const QUARTER = 45;

/**
 * Returns `count` evenly spaced points on an ellipse, starting at the top and rotated by `phase`
 * steps. A `bulge` of 1 is an ellipse; smaller values reach further into the corners.
 */
const onEllipse = (
  count: number,
  radiusX: number,
  radiusY: number,
  phase: number,
  bulge: number,
): readonly Point[] => {
  const at = (piece: number): Point => {
    const angle = (piece / QUARTER / 2) * Math.PI;
    return {
      x: bulged(Math.sin(angle), bulge) * radiusX,
      y: -bulged(Math.cos(angle), bulge) * radiusY,
    };
  };
  // The quarters are mirror images, so only one is measured.
  const lengths: number[] = [0];
  let before = at(0);
  let quarter = 0;
  for (let piece = 1; piece <= QUARTER; piece++) {
    const here = at(piece);
    quarter += Math.sqrt((here.x - before.x) ** 2 + (here.y - before.y) ** 2);
    lengths.push(quarter);
    before = here;
  }
  /** Returns the segment of the first quarter, with its fraction, at a given arc length. */
  const pieceAfter = (length: number): number => {
    let piece = 0;
    while (piece < QUARTER - 1 && (lengths[piece + 1] ?? quarter) < length) piece++;
    const from = lengths[piece] ?? 0;
    const to = lengths[piece + 1] ?? quarter;
    return to > from ? piece + (length - from) / (to - from) : piece;
  };
  return Array.from({ length: count }, (_, place) => {
    const way = (((place + phase) / count) % 1) * 4;
    const passed = Math.floor(way);
    const isTurned = passed % 2 === 1;
    const rest = pieceAfter((isTurned ? 1 + passed - way : way - passed) * quarter);
    return at(passed * QUARTER + (isTurned ? QUARTER - rest : rest));
  });
};

/** Returns the number of nodes on each ring, innermost first, in proportion to the rings' sizes. */
const ringCounts = (count: number, rings: number): readonly number[] => {
  const shares = (rings * (rings + 1)) / 2;
  const counts: number[] = [];
  let left = count;
  for (let ring = 1; ring < rings; ring++) {
    const here = Math.round((count * ring) / shares);
    counts.push(here);
    left -= here;
  }
  return [...counts, left];
};

/** A candidate arrangement: the number of rings, their rotation and their bulge. */
interface RingPlan {
  readonly metrics: NodeMetrics;
  readonly area: Box;
  readonly rings: number;
  readonly phase: number;
  readonly bulge: number;
}

/** Returns the servers' centres in order, on one or more concentric ellipses, outermost first. */
export const placeServers = (
  count: number,
  { metrics, area, rings, phase, bulge }: RingPlan,
): Point[] | null => {
  const left = area.left - metrics.box.left;
  const right = area.right - metrics.box.right;
  const top = area.top - metrics.box.top;
  const bottom = area.bottom - metrics.box.bottom;
  if (right < left || bottom < top) return null;
  const centre = { x: (left + right) / 2, y: (top + bottom) / 2 };
  const radiusY = (bottom - top) / 2;
  const radiusX = Math.min((right - left) / 2, Math.max(radiusY * FLATTEST_ELLIPSE, MIN_RADIUS_X));
  if (count === 1) return [centre];
  const counts = ringCounts(count, rings);
  const points: Point[] = [];
  for (let ring = rings; ring >= 1; ring--) {
    const inner = (ring - (rings > 1 && counts[0] === 1 ? 1 : 0.05 * (rings - ring))) / rings;
    const turned = (rings - ring) % 2 === 0 ? phase : phase + 0.5;
    const count = counts[ring - 1] ?? 0;
    const placed = onEllipse(count, radiusX * inner, radiusY * inner, turned, bulge);
    for (const { x, y } of placed) points.push({ x: centre.x + x, y: centre.y + y });
  }
  if (rings > 1) return points;
  // A ring with an odd count is not vertically symmetric, so stretch it to the full height.
  const ys = points.map(({ y }) => y);
  const highest = Math.min(...ys);
  const lowest = Math.max(...ys);
  if (lowest - highest < 1) return points.map(({ x }) => ({ x, y: centre.y }));
  // Also stretch the ring to the full width, which leaves room between the servers for message labels.
  const stretch = radiusX / Math.max(1, ...points.map(({ x }) => Math.abs(x - centre.x)));
  return points.map(({ x, y }) => ({
    x: centre.x + (x - centre.x) * stretch,
    y: top + ((y - highest) / (lowest - highest)) * (bottom - top),
  }));
};

/**
 * Returns the centres of many servers in staggered rows, which fit more than rings do. They are in
 * reading order, so that consecutive servers are adjacent.
 */
export const placeInRows = (count: number, metrics: NodeMetrics, area: Box): Point[] | null => {
  const { box } = metrics;
  const left = area.left - box.left;
  const top = area.top - box.top;
  const width = area.right - box.right - left;
  const height = area.bottom - box.bottom - top;
  if (width < 0 || height < 0) return null;
  const stepsFor = (perRow: number) => {
    const rows = Math.ceil(count / perRow);
    return { rows, x: width / (perRow - 0.5), y: rows === 1 ? height : height / (rows - 1) };
  };
  const room = (perRow: number): number => {
    const { x, y } = stepsFor(perRow);
    return Math.min(x / (box.right - box.left), y / (box.bottom - box.top));
  };
  let perRow = 1;
  for (let more = 2; more <= count; more++) if (room(more) > room(perRow)) perRow = more;
  const { rows, x, y } = stepsFor(perRow);
  return Array.from({ length: count }, (_, place) => {
    const row = Math.floor(place / perRow);
    const missing = row === rows - 1 ? rows * perRow - count : 0;
    const shift = (row % 2) * 0.5 + missing / 2;
    return { x: left + x * ((place % perRow) + shift), y: top + y * row };
  });
};
