import type { NodeId } from '../../sim/data/identifiers.ts';
import {
  distance,
  interpolate,
  isInsidePolygon,
  type Point,
  polygonArea,
  type Size,
} from '../layout/geometry.ts';
import type { ZoneOutline } from './boundaries.ts';

const MIN_STEP_PIXELS = 6;

/** Appends a point to a drawn line, unless it is very close to the last one. */
export const extendDrawnLine = (line: readonly Point[], point: Point): readonly Point[] => {
  const last = line.at(-1);
  return last !== undefined && distance(last, point) < MIN_STEP_PIXELS ? line : [...line, point];
};

/** A line that divides the stage in two. */
export interface PartitionLine {
  /** The drawn line, extended past the stage's edges. */
  readonly line: readonly Point[];
  /** The outline of one of the two sides (even-odd); it reaches beyond the stage. */
  readonly region: ZoneOutline;
}

/** A shorter drag is treated as accidental. */
export const MIN_DRAG_PIXELS = 24;
/** A line is extended in the direction of its last stretch of this many pixels, which smooths out hand tremor. */
const END_PIXELS = 48;
/** A line counts as a loop if the distance between its ends is less than this fraction of its length. */
const LOOP_SHARE = 0.2;
const MIN_LOOP_AREA = 3_600;
/** The number of segments in the arc around the outside of the stage. */
const ARC_STEPS = 24;

/** Returns the length of a drawn line. */
export const drawnLineLength = (line: readonly Point[]): number =>
  line.reduce((sum, point, place) => {
    const before = line[place - 1];
    return before === undefined ? sum : sum + distance(before, point);
  }, 0);

/** Returns the first point that is far enough from the start to give the line's direction. */
const wellInside = (line: readonly Point[]): Point => {
  const [first = { x: 0, y: 0 }] = line;
  return line.find((point) => distance(first, point) >= END_PIXELS) ?? line.at(-1) ?? first;
};

/** Extends the start of a line by `far` pixels in its own direction. */
const begunFurtherOut = (line: readonly Point[], far: number): readonly Point[] => {
  const [first] = line;
  if (first === undefined) return line;
  const inside = wellInside(line);
  return [interpolate(inside, first, 1 + far / Math.max(1, distance(inside, first))), ...line];
};

/** Returns an arc around the stage between two distant points. */
const arc = (from: Point, to: Point, { width, height }: Size): readonly Point[] => {
  const centre = { x: width / 2, y: height / 2 };
  const angleOf = ({ x, y }: Point): number => Math.atan2(y - centre.y, x - centre.x);
  const start = angleOf(from);
  const turn = (((angleOf(to) - start) % (2 * Math.PI)) + 2 * Math.PI) % (2 * Math.PI);
  const radius = Math.max(distance(centre, from), distance(centre, to));
  return Array.from({ length: ARC_STEPS + 1 }, (_, step) => {
    const angle = start + (turn * step) / ARC_STEPS;
    return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
  });
};

/**
 * Extends a drawn line to the edges of the stage, or closes it if it is a loop. Returns null if it is
 * too short.
 */
export const partitionLineAlong = (drawn: readonly Point[], size: Size): PartitionLine | null => {
  const [first] = drawn;
  const last = drawn.at(-1);
  const length = drawnLineLength(drawn);
  if (first === undefined || last === undefined || length < MIN_DRAG_PIXELS) return null;
  if (distance(first, last) < length * LOOP_SHARE) {
    return polygonArea(drawn) < MIN_LOOP_AREA ? null : { line: [...drawn, first], region: drawn };
  }
  const far = 8 * (size.width + size.height);
  const begun = begunFurtherOut(drawn, far);
  const line = [...begunFurtherOut([...begun].reverse(), far)].reverse();
  const [start = first] = line;
  return { line, region: [...line, ...arc(line.at(-1) ?? last, start, size)] };
};

/** Replaces a slice with the straight line between its ends. */
export const straightenPartitionLine = ({ line }: PartitionLine, size: Size): PartitionLine => {
  const [start = { x: 0, y: 0 }] = line;
  const end = line.at(-1) ?? start;
  return { line: [start, end], region: [start, end, ...arc(end, start, size)] };
};

/** Whether a point lies on the side of the slice that its region outlines. */
export const isInsidePartitionLine = ({ region }: PartitionLine, point: Point): boolean =>
  isInsidePolygon(point, region);

/** Returns the nodes on the smaller side of a slice, or null if all nodes are on one side. */
export const nodesOnSmallerSide = (
  slice: PartitionLine,
  servers: readonly NodeId[],
  points: ReadonlyMap<NodeId, Point>,
): ReadonlySet<NodeId> | null => {
  const within = [...points]
    .filter(([, point]) => isInsidePartitionLine(slice, point))
    .map(([id]) => id);
  if (within.length === 0 || within.length === points.size) return null;
  const side = new Set(within);
  const others = new Set([...points.keys()].filter((id) => !side.has(id)));
  const size = (nodes: ReadonlySet<NodeId>): number =>
    servers.filter((id) => nodes.has(id)).length * points.size + nodes.size;
  return size(side) <= size(others) ? side : others;
};
