import { clamp } from '../../sim/data/arithmetic.ts';

/**
 * A position on the stage, measured from its top left corner. It is in stage units (the SVG's coordinates) unless
 * stated otherwise.
 */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A width and height, in stage units unless stated otherwise. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/** An axis-aligned rectangle on the stage, in stage units unless stated otherwise. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A straight line from one point to another. */
export type Segment = readonly [from: Point, to: Point];

/**
 * The path of messages in one direction of a link: a quadratic Bézier curve. The two directions bend
 * to opposite sides.
 */
export interface MessageLane {
  readonly start: Point;
  readonly control: Point;
  readonly end: Point;
  /** Its overall direction, in degrees clockwise from the positive x axis. */
  readonly degrees: number;
  /** Evenly spaced points that replace the curve, if it would leave its side of a partition. */
  readonly via?: readonly Point[];
}

/** Returns the distance between two points. */
export const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

/** Returns the point at the given fraction of the way from `a` to `b`. */
export const interpolate = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

/** Returns the distance from a point to the segment from `a` to `b`. */
export const distanceToSegment = (point: Point, a: Point, b: Point): number => {
  const alongX = b.x - a.x;
  const alongY = b.y - a.y;
  const square = alongX * alongX + alongY * alongY;
  if (square === 0) return distance(point, a);
  const share = ((point.x - a.x) * alongX + (point.y - a.y) * alongY) / square;
  return distance(point, interpolate(a, b, Math.min(1, Math.max(0, share))));
};

/** Returns the distance from a point to a box, or 0 inside it. */
export const distanceToBox = (point: Point, { left, top, right, bottom }: Box): number =>
  distance(point, { x: clamp(point.x, left, right), y: clamp(point.y, top, bottom) });

/** Whether two boxes share more than an edge. */
export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Returns the area in which two boxes overlap, in square pixels. */
export const overlapArea = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

/** Returns the sum of the areas that a box shares with others. */
export const totalOverlap = (box: Box, others: readonly Box[]): number => {
  let sum = 0;
  for (const each of others)
    if (each.top < box.bottom && box.top < each.bottom) sum += overlapArea(box, each);
  return sum;
};

/** Returns whether one box contains the other. */
export const isBoxInside = (inner: Box, outer: Box): boolean =>
  inner.left >= outer.left &&
  inner.right <= outer.right &&
  inner.top >= outer.top &&
  inner.bottom <= outer.bottom;

/** A tolerance for rounding errors, so that a line through the joint of two segments crosses at least one of them. */
const ROUNDING = 1e-9;

/** Returns the intersection of the segments ab and cd, or null. Collinear segments do not intersect. */
export const intersection = (a: Point, b: Point, c: Point, d: Point): Point | null => {
  const alongX = b.x - a.x;
  const alongY = b.y - a.y;
  const otherX = d.x - c.x;
  const otherY = d.y - c.y;
  const turn = alongX * otherY - alongY * otherX;
  if (turn === 0) return null;
  const share = ((c.x - a.x) * otherY - (c.y - a.y) * otherX) / turn;
  const otherShare = ((c.x - a.x) * alongY - (c.y - a.y) * alongX) / turn;
  const isWithin = (value: number): boolean => value >= -ROUNDING && value <= 1 + ROUNDING;
  if (!isWithin(share) || !isWithin(otherShare)) return null;
  return interpolate(a, b, share);
};

/** Returns the intersection of a segment with a polyline that is closest to the segment's start. */
export const firstIntersection = (a: Point, b: Point, line: readonly Point[]): Point | null => {
  let first: Point | null = null;
  for (let place = 1; place < line.length; place++) {
    const from = line[place - 1];
    const to = line[place];
    if (from === undefined || to === undefined) continue;
    const found = intersection(a, b, from, to);
    if (found !== null && (first === null || distance(a, found) < distance(a, first))) {
      first = found;
    }
  }
  return first;
};

/**
 * Returns the x at which the segment ab crosses the horizontal line at `y`, or null. Swapping `a` and `b` gives exactly
 * the same result.
 */
export const xWhereSegmentCrossesY = (y: number, a: Point, b: Point): number | null => {
  if (a.y > y === b.y > y) return null;
  const upper = a.y < b.y ? a : b;
  const lower = upper === a ? b : a;
  return ((lower.x - upper.x) * (y - upper.y)) / (lower.y - upper.y) + upper.x;
};

/** Whether a point lies inside a closed polygon (even-odd rule). A point on an edge shared by two polygons lies in exactly one. */
export const isInsidePolygon = (point: Point, polygon: readonly Point[]): boolean => {
  let inside = false;
  let previous = polygon.at(-1);
  for (const corner of polygon) {
    const x = xWhereSegmentCrossesY(point.y, previous ?? corner, corner);
    if (x !== null && point.x < x) inside = !inside;
    previous = corner;
  }
  return inside;
};

/** A closed polygon's area in square pixels. */
export const polygonArea = (polygon: readonly Point[]): number => {
  let twice = 0;
  let previous = polygon.at(-1);
  for (const corner of polygon) {
    if (previous !== undefined) twice += previous.x * corner.y - corner.x * previous.y;
    previous = corner;
  }
  return Math.abs(twice) / 2;
};

const coordinate = (value: number): string => String(Math.round(value * 10) / 10);

/** SVG path data through the points, with straight lines. */
export const pathThrough = (points: readonly Point[], closed = false): string =>
  points.length === 0
    ? ''
    : `M${points.map(({ x, y }) => `${coordinate(x)} ${coordinate(y)}`).join('L')}${closed ? 'Z' : ''}`;

/** Whether a segment runs through a box, or ends in it. */
export const segmentMeetsBox = (a: Point, b: Point, box: Box): boolean => {
  const { left, top, right, bottom } = box;
  const isBeside =
    Math.max(a.x, b.x) < left ||
    Math.min(a.x, b.x) > right ||
    Math.max(a.y, b.y) < top ||
    Math.min(a.y, b.y) > bottom;
  if (isBeside) return false;
  // The bounding boxes overlap, so the segment misses the box only if all four corners lie on one side of its line.
  const sideOf = (x: number, y: number): number =>
    Math.sign((b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x));
  const side = sideOf(left, top);
  return (
    side === 0 ||
    sideOf(right, top) !== side ||
    sideOf(right, bottom) !== side ||
    sideOf(left, bottom) !== side
  );
};

/** Approximates a polyline with boxes that extend `reach` to either side. */
export const boxesAlong = (line: readonly Point[], reach: number): readonly Box[] =>
  line.slice(1).flatMap((to, place) => {
    const from = line[place] ?? to;
    const steps = Math.max(1, Math.ceil(distance(from, to) / reach));
    return Array.from({ length: steps + 1 }, (_, step) => {
      const { x, y } = interpolate(from, to, step / steps);
      return { left: x - reach, right: x + reach, top: y - reach, bottom: y + reach };
    });
  });

const turn = (a: Point, b: Point, c: Point): number =>
  (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/** Returns half of the convex hull of points sorted from left to right. */
const halfAround = (points: readonly Point[]): readonly Point[] => {
  const half: Point[] = [];
  for (const point of points) {
    for (;;) {
      const [before, last] = half.slice(-2);
      if (before === undefined || last === undefined || turn(before, last, point) > 0) break;
      half.pop();
    }
    half.push(point);
  }
  return half.slice(0, -1);
};

/** Returns the convex hull of the points, clockwise on the stage. */
export const convexHull = (points: readonly Point[]): readonly Point[] => {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  if (sorted.length === 1) return sorted;
  return [...halfAround(sorted), ...halfAround(sorted.toReversed())];
};

/** Returns the box that extends these distances to either side of a point. */
export const boxAround = ({ x, y }: Point, halfWidth: number, halfHeight: number): Box => ({
  left: x - halfWidth,
  right: x + halfWidth,
  top: y - halfHeight,
  bottom: y + halfHeight,
});

/** The point from which offsets are measured. */
export const ORIGIN: Point = { x: 0, y: 0 };

/** Returns a box moved by an offset. */
export const moveBox = ({ left, right, top, bottom }: Box, { x, y }: Point): Box => ({
  left: left + x,
  right: right + x,
  top: top + y,
  bottom: bottom + y,
});

/** Returns the smallest box that contains all the boxes. */
export const boundsOf = (boxes: readonly Box[]): Box => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  right: Math.max(...boxes.map(({ right }) => right)),
  top: Math.min(...boxes.map(({ top }) => top)),
  bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
});

/** Returns a box that is larger by a margin on every side. */
export const growBox = ({ left, top, right, bottom }: Box, margin: number): Box => ({
  left: left - margin,
  top: top - margin,
  right: right + margin,
  bottom: bottom + margin,
});

/** Returns the corners of a box, clockwise from the top left. */
export const cornersOf = ({ left, top, right, bottom }: Box): readonly Point[] => [
  { x: left, y: top },
  { x: right, y: top },
  { x: right, y: bottom },
  { x: left, y: bottom },
];

/** Returns whether a box keeps a distance from a convex polygon. */
export const isBoxClearOfPolygon = (box: Box, hull: readonly Point[], reach: number): boolean =>
  !isInsidePolygon({ x: box.left, y: box.top }, hull) &&
  hull.every((to, index) => {
    const from = hull.at(index - 1) ?? to;
    // Most edges are far away, and this test is much cheaper.
    if (!segmentMeetsBox(from, to, growBox(box, reach))) return true;
    return (
      distanceToBox(to, box) >= reach &&
      !segmentMeetsBox(from, to, box) &&
      cornersOf(box).every((corner) => distanceToSegment(corner, from, to) >= reach)
    );
  });
