import { clamp } from '../../sim/data/arithmetic.ts';
import { distance, distanceToSegment, interpolate, type Point } from '../layout/geometry.ts';
import type { PartitionZones, ZoneBoundary, ZoneOutline } from './boundaries.ts';
import type { StageCellGrid } from './grid.ts';

interface Run {
  readonly points: readonly Point[];
  /** The group (side of the partition) on the far side of this stretch of outline; -1 along the stage's edge. */
  readonly beyond: number;
}

/** The maximum distance from a corner at which rounding starts. */
const ROUNDING_PIXELS = 24;
const STEPS_PER_CORNER = 6;

/** Rounds the corners, identically in either direction. An open line keeps its ends. */
export const roundZoneCorners = (points: readonly Point[], closed: boolean): readonly Point[] => {
  const line: Point[] = [];
  points.forEach((corner, place) => {
    const before = points.at(place - 1);
    const after = points[(place + 1) % points.length];
    const isEnd = !closed && (place === 0 || place === points.length - 1);
    if (isEnd || before === undefined || after === undefined) {
      line.push(corner);
      return;
    }
    const reach = (other: Point): Point => {
      const length = distance(corner, other);
      return interpolate(corner, other, Math.min(ROUNDING_PIXELS, length / 2) / length);
    };
    const from = reach(before);
    const to = reach(after);
    for (let step = 0; step <= STEPS_PER_CORNER; step++) {
      const share = step / STEPS_PER_CORNER;
      line.push(
        interpolate(interpolate(from, corner, share), interpolate(corner, to, share), share),
      );
    }
  });
  return line;
};

interface GroupEdge {
  readonly from: Point;
  readonly to: Point;
  readonly beyond: number;
}

/** Returns the edges of a group's cells, except those between two of its own cells. */
const outerEdges = (grid: StageCellGrid, groups: Int32Array): Map<number, GroupEdge[]> => {
  const { columns, rows } = grid;
  // Create each corner only once, because edges are later joined by the identity of their corner objects.
  const corners: Point[] = [];
  const corner = (column: number, row: number): Point => {
    const index = row * (columns + 1) + column;
    corners[index] ??= grid.pointAt(column, row);
    return corners[index];
  };
  const groupAt = (column: number, row: number): number =>
    column < 0 || column >= columns || row < 0 || row >= rows
      ? -1
      : (groups[row * columns + column] ?? -1);
  const edges = new Map<number, GroupEdge[]>();
  const addEdges = (x: number, y: number, group: number): void => {
    const own = edges.get(group) ?? [];
    edges.set(group, own);
    const add = (beyond: number, fromX: number, fromY: number, toX: number, toY: number): void => {
      if (beyond !== group) own.push({ from: corner(fromX, fromY), to: corner(toX, toY), beyond });
    };
    add(groupAt(x, y - 1), x, y, x + 1, y);
    add(groupAt(x + 1, y), x + 1, y, x + 1, y + 1);
    add(groupAt(x, y + 1), x + 1, y + 1, x, y + 1);
    add(groupAt(x - 1, y), x, y + 1, x, y);
  };
  for (let cell = 0; cell < groups.length; cell++) {
    const group = groups[cell] ?? -1;
    const x = cell % columns;
    const isInner =
      x > 0 &&
      x < columns - 1 &&
      groups[cell - 1] === group &&
      groups[cell + 1] === group &&
      groups[cell - columns] === group &&
      groups[cell + columns] === group;
    if (!isInner) addEdges(x, (cell - x) / columns, group);
  }
  return edges;
};

/** Joins edges end to end into closed loops. */
const loopsOf = (edges: readonly GroupEdge[]): GroupEdge[][] => {
  const startingAt = new Map<Point, GroupEdge[]>();
  for (const edge of edges) {
    const others = startingAt.get(edge.from);
    if (others === undefined) startingAt.set(edge.from, [edge]);
    else others.push(edge);
  }
  const loops: GroupEdge[][] = [];
  const left = new Set(edges);
  for (const first of edges) {
    if (!left.has(first)) continue;
    const loop: GroupEdge[] = [];
    let edge: GroupEdge | undefined = first;
    while (edge !== undefined && left.has(edge)) {
      left.delete(edge);
      loop.push(edge);
      edge = startingAt.get(edge.to)?.find((candidate) => left.has(candidate));
    }
    loops.push(loop);
  }
  return loops;
};

/** Splits a loop where the neighbouring group changes and where more than two zones meet. */
const runsOf = (loop: readonly GroupEdge[], junctions: ReadonlySet<Point>): Run[] => {
  const breaks = (place: number): boolean => {
    const edge = loop[place];
    const before = loop[(place + loop.length - 1) % loop.length];
    return (
      edge !== undefined &&
      before !== undefined &&
      (edge.beyond !== before.beyond || junctions.has(edge.from))
    );
  };
  const start = loop.findIndex((_, place) => breaks(place));
  const turned = start <= 0 ? loop : [...loop.slice(start), ...loop.slice(0, start)];
  const runs: { points: Point[]; beyond: number }[] = [];
  turned.forEach((edge, place) => {
    const run = runs.at(-1);
    const isBreak = place === 0 || breaks((place + Math.max(0, start)) % loop.length);
    if (run === undefined || isBreak) {
      runs.push({ points: [edge.from, edge.to], beyond: edge.beyond });
    } else {
      run.points.push(edge.to);
    }
  });
  return runs;
};

/**
 * Returns the corners at which the boundary forks or ends, where the number of edges is not two.
 */
const junctionsOf = (edges: ReadonlyMap<number, readonly GroupEdge[]>): Set<Point> => {
  const meeting = new Map<Point, number>();
  for (const own of edges.values()) {
    for (const { from, to, beyond } of own) {
      if (beyond === -1) continue;
      meeting.set(from, (meeting.get(from) ?? 0) + 1);
      meeting.set(to, (meeting.get(to) ?? 0) + 1);
    }
  }
  // Each boundary edge is counted from both zones, so an ordinary corner has a count of 4.
  return new Set([...meeting].filter(([, count]) => count !== 4).map(([point]) => point));
};

/**
 * The least distance, in cells, by which straightening may shift a boundary. `MAX_SLACK` is the greatest, in stage
 * units.
 */
const MIN_SLACK_CELLS = 0.9;
const MAX_SLACK = 48;

/** Straightens a line (Douglas-Peucker), shifting each point by at most its slack. */
const simplify = (line: readonly Point[], slackAt: (point: Point) => number): readonly Point[] => {
  const [first, last] = [line[0], line.at(-1)];
  if (first === undefined || last === undefined || line.length < 3) return line;
  const shifts = line.map((point) => distanceToSegment(point, first, last));
  const fits = line.every((point, index) => (shifts[index] ?? 0) <= slackAt(point));
  if (fits && first !== last) return [first, last];
  const furthest = shifts.indexOf(Math.max(...shifts));
  return [
    ...simplify(line.slice(0, furthest + 1), slackAt).slice(0, -1),
    ...simplify(line.slice(furthest), slackAt),
  ];
};

/** Restarts a closed line at its top left corner, so that the zones on both sides of it simplify it alike. */
const fromTopLeft = (loop: readonly Point[]): readonly Point[] => {
  const [corner] = loop.toSorted((a, b) => a.y - b.y || a.x - b.x);
  const start = corner === undefined ? 0 : loop.indexOf(corner);
  return [...loop.slice(start, -1), ...loop.slice(0, start + 1)];
};

/**
 * Returns the zones of cells that are assigned to groups, with smooth boundaries and no gaps.
 * `clearanceAt` is the distance to the nearest thing that must stay in its zone.
 */
export const zonesFromGridCells = (
  grid: StageCellGrid,
  groups: Int32Array,
  clearanceAt: (point: Point) => number,
): PartitionZones => {
  const edges = outerEdges(grid, groups);
  const slackAt = (point: Point): number =>
    clamp(0.6 * clearanceAt(point), MIN_SLACK_CELLS * grid.side, MAX_SLACK);
  const rounded = (points: readonly Point[], closed: boolean): readonly Point[] =>
    closed
      ? roundZoneCorners(simplify(fromTopLeft(points), slackAt).slice(0, -1), true)
      : roundZoneCorners(simplify(points, slackAt), false);
  const junctions = junctionsOf(edges);
  const outlines = new Map<number, ZoneOutline[]>();
  const boundaries: ZoneBoundary[] = [];
  for (const [group, own] of edges) {
    const groupOutlines: ZoneOutline[] = [];
    for (const loop of loopsOf(own)) {
      const outline: Point[] = [];
      const runs = runsOf(loop, junctions);
      for (const { points, beyond } of runs) {
        const closed = runs.length === 1 && points[0] === points.at(-1);
        if (beyond === -1) outline.push(...points);
        else if (beyond < group) outline.push(...rounded(points.toReversed(), closed).toReversed());
        else {
          const line = rounded(points, closed);
          outline.push(...line);
          boundaries.push({
            groups: [group, beyond],
            line: closed ? [...line, ...line.slice(0, 1)] : line,
          });
        }
      }
      groupOutlines.push(outline);
    }
    outlines.set(group, groupOutlines);
  }
  return { outlines, boundaries };
};
