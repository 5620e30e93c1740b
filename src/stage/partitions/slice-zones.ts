import type { NetworkComponent } from '../../narration/cluster.ts';
import {
  distance,
  distanceToSegment,
  interpolate,
  type Point,
  type Size,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { PartitionZones, ZoneBoundary, ZoneOutline } from './boundaries.ts';
import { isInsidePartitionLine, type PartitionLine, straightenPartitionLine } from './slicing.ts';

/**
 * Returns which side of a slice (a line that the user drew across the stage) a connected component is on: true for the
 * slice's `region`. Null if the component spans both sides.
 */
const sideOfPart = (
  slice: PartitionLine,
  part: NetworkComponent,
  layout: StageLayout,
): boolean | null => {
  const sides = new Set(
    [...part.servers, ...part.clients].flatMap((id) => {
      const point = layout.points.get(id);
      return point === undefined ? [] : [isInsidePartitionLine(slice, point)];
    }),
  );
  return sides.size === 1 ? [...sides][0] === true : null;
};

/** A slice and the side of it that each component is on. */
interface Divider {
  readonly slice: PartitionLine;
  readonly sides: readonly boolean[];
}

/**
 * Returns as many slices, latest first, as it takes to separate every pair of components. Returns null if all the
 * slices together do not, for example after a node moved or a link healed. Only the latest keeps its drawn shape: zones
 * cannot be computed from several curved lines, so the others are straightened.
 */
const dividersFor = (
  slices: readonly PartitionLine[],
  parts: readonly NetworkComponent[],
  layout: StageLayout,
): readonly Divider[] | null => {
  const dividers: Divider[] = [];
  /** Components that are not yet separated have the same key. */
  let keys = parts.map(() => '');
  for (const drawn of [...slices].reverse()) {
    const slice = dividers.length === 0 ? drawn : straightenPartitionLine(drawn, layout.size);
    const sides = parts.map((part) => sideOfPart(slice, part, layout));
    if (!sides.every((side) => side !== null)) continue;
    const next = keys.map((key, place) => `${key}${sides[place] === true ? 1 : 0}`);
    if (new Set(next).size === new Set(keys).size) continue;
    keys = next;
    dividers.push({ slice, sides });
  }
  return new Set(keys).size === parts.length ? dividers : null;
};

/** Clips a polygon to where `outside` is at most 0. `outside` must be linear in the position. */
const clipped = (polygon: ZoneOutline, outside: (point: Point) => number): ZoneOutline =>
  polygon.flatMap((point, place) => {
    const before = polygon.at(place - 1) ?? point;
    const far = outside(point);
    const farBefore = outside(before);
    const enters = far > 0 !== farBefore > 0;
    const border = enters ? [interpolate(before, point, farBefore / (farBefore - far))] : [];
    return far > 0 ? border : [...border, point];
  });

const withinStage = (polygon: ZoneOutline, { width, height }: Size): ZoneOutline =>
  [
    ({ x }: Point) => -x,
    ({ x }: Point) => x - width,
    ({ y }: Point) => -y,
    ({ y }: Point) => y - height,
  ].reduce(clipped, polygon);

const wholeStage = ({ width, height }: Size): ZoneOutline => [
  { x: 0, y: 0 },
  { x: width, y: 0 },
  { x: width, y: height },
  { x: 0, y: height },
];

/** Returns a function that is positive for points inside a straight slice's region. */
const withinStraight = ({ line, region }: PartitionLine): ((point: Point) => number) => {
  const [from = { x: 0, y: 0 }] = line;
  const to = line.at(-1) ?? from;
  const turn = ({ x, y }: Point): number =>
    (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
  const sign = Math.sign(turn(region.at(Math.floor(region.length / 2)) ?? from));
  return (point) => sign * turn(point);
};

/** Returns the complement of a region: the stage with the region as a hole (even-odd rule). */
const otherSide = (region: ZoneOutline, size: Size): readonly ZoneOutline[] => [
  wholeStage(size),
  withinStage(region, size),
];

/**
 * Returns the zone of the component with the given index: its side of the latest slice as drawn, clipped by the
 * straightened earlier slices.
 */
const groundOf = (
  dividers: readonly Divider[],
  place: number,
  size: Size,
): readonly ZoneOutline[] => {
  const [latest, ...earlier] = dividers;
  if (latest === undefined) return [wholeStage(size)];
  const own =
    latest.sides[place] === true
      ? [withinStage(latest.slice.region, size)]
      : otherSide(latest.slice.region, size);
  return earlier.reduce<readonly ZoneOutline[]>((outlines, { slice, sides }) => {
    const within = withinStraight(slice);
    const sign = sides[place] === true ? -1 : 1;
    return outlines.map((outline) => clipped(outline, (point) => sign * within(point)));
  }, own);
};

const STEP_PIXELS = 8;
/** The distance from a line at which the zone beside it is sampled. */
const ASIDE_PIXELS = 2;

const isOnStage = ({ x, y }: Point, { width, height }: Size): boolean =>
  x >= 0 && y >= 0 && x <= width && y <= height;

/** Subdivides a line into short steps. */
const stepsAlong = (line: readonly Point[]): readonly Point[] =>
  line.flatMap((from, place) => {
    const to = line[place + 1];
    if (to === undefined) return [from];
    const count = Math.max(1, Math.ceil(distance(from, to) / STEP_PIXELS));
    return Array.from({ length: count }, (_, step) => interpolate(from, to, step / count));
  });

/** Returns the parts of a slice at which the zones of two different components meet. */
const boundariesAlong = (
  slice: PartitionLine,
  size: Size,
  partAt: (point: Point) => number | null,
): readonly ZoneBoundary[] => {
  const boundaries: { readonly groups: readonly [number, number]; readonly line: Point[] }[] = [];
  const steps = stepsAlong(slice.line);
  steps.forEach((to, place) => {
    const from = steps[place - 1];
    if (from === undefined || !(isOnStage(from, size) || isOnStage(to, size))) return;
    const length = Math.max(0.001, distance(from, to));
    const asideX = (-(to.y - from.y) / length) * ASIDE_PIXELS;
    const asideY = ((to.x - from.x) / length) * ASIDE_PIXELS;
    const { x, y } = interpolate(from, to, 0.5);
    const one = partAt({ x: x + asideX, y: y + asideY });
    const other = partAt({ x: x - asideX, y: y - asideY });
    if (one === null || other === null || one === other) return;
    const groups = [Math.min(one, other), Math.max(one, other)] as const;
    const boundary = boundaries.at(-1);
    const goesOn =
      boundary?.line.at(-1) === from &&
      boundary.groups[0] === groups[0] &&
      boundary.groups[1] === groups[1];
    if (!goesOn) {
      boundaries.push({ groups, line: [from, to] });
      return;
    }
    // Merge collinear steps into one segment, because every link is later tested against every segment.
    if (distanceToSegment(from, boundary.line.at(-2) ?? from, to) < 1e-6) boundary.line.pop();
    boundary.line.push(to);
  });
  return boundaries;
};

/** Returns the zones bounded by the drawn lines, or null if the lines do not separate the sides. */
export const zonesFromDrawnLines = (
  slices: readonly PartitionLine[],
  parts: readonly NetworkComponent[],
  layout: StageLayout,
): PartitionZones | null => {
  const dividers = dividersFor(slices, parts, layout);
  if (dividers === null || dividers.length === 0) return null;
  const { size } = layout;
  const places = parts.map((_, place) => place);
  const partAt = (point: Point): number | null => {
    const place = places.find((each) =>
      dividers.every(({ slice, sides }) => isInsidePartitionLine(slice, point) === sides[each]),
    );
    return place ?? null;
  };
  return {
    outlines: new Map(places.map((place) => [place, groundOf(dividers, place, size)])),
    boundaries: dividers.flatMap(({ slice }) => boundariesAlong(slice, size, partAt)),
  };
};
