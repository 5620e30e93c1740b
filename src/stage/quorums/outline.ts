import {
  convexHull,
  distance,
  distanceToSegment,
  intersection,
  isInsidePolygon,
  type Point,
  type Segment,
} from '../layout/geometry.ts';

/** A closed polygon, clockwise on the stage. */
export type QuorumOutline = readonly Point[];

/** A circle that an outline runs round like a belt. With a negative radius, the circle stays outside the outline. */
interface Pulley extends Point {
  readonly radius: number;
}

const FULL_TURN = 2 * Math.PI;
const POINTS_PER_TURN = 72;
/** The least gap between an outline and any disc, in stage units. */
const MIN_GAP = 1;
/** The gap that an outline leaves when it bends around a server that is not a member. */
const BEND_GAP = 7;

/** Returns the point at a distance and angle from another. */
export const pointAtDistanceAndAngle = ({ x, y }: Point, reach: number, angle: number): Point => ({
  x: x + reach * Math.cos(angle),
  y: y + reach * Math.sin(angle),
});

/** Returns each item of a closed sequence with the next. */
export const polygonEdgesOf = <Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] =>
  items.map((item, index) => [item, items[(index + 1) % items.length] ?? item]);

/**
 * Returns a rounded convex hull, `reach` away from the members. It always has the same number of points, one for each
 * direction, so that CSS can animate its growth.
 */
const roundedHull = (members: readonly Point[], reach: number): QuorumOutline =>
  Array.from({ length: POINTS_PER_TURN }, (_, index) => {
    const angle = ((index + 0.5) / POINTS_PER_TURN) * FULL_TURN;
    const extent = ({ x, y }: Point): number => x * Math.cos(angle) + y * Math.sin(angle);
    return pointAtDistanceAndAngle(
      members.reduce((best, each) => (extent(each) > extent(best) ? each : best)),
      reach,
      angle,
    );
  });

/** Returns the distance from a point to an outline, which is negative inside it. */
const signedDistance = (point: Point, outline: QuorumOutline): number =>
  Math.min(...polygonEdgesOf(outline).map((edge) => distanceToSegment(point, ...edge))) *
  (isInsidePolygon(point, outline) ? -1 : 1);

/** Returns the direction of a belt's outward normal between two pulleys; NaN if they overlap. */
const normalBetween = (from: Pulley, to: Pulley): number =>
  Math.atan2(to.y - from.y, to.x - from.x) -
  Math.acos((from.radius - to.radius) / distance(from, to));

const beltAround = (pulleys: readonly Pulley[]): QuorumOutline =>
  polygonEdgesOf(polygonEdgesOf(pulleys)).flatMap(([[previous, pulley], [, next]]) => {
    const sign = Math.sign(pulley.radius);
    const start = normalBetween(previous, pulley);
    const sweep = (sign * (normalBetween(pulley, next) - start) + 2 * FULL_TURN) % FULL_TURN;
    const steps = Math.max(1, Math.ceil((sweep / FULL_TURN) * POINTS_PER_TURN));
    return Array.from({ length: steps + 1 }, (_, step) =>
      pointAtDistanceAndAngle(pulley, pulley.radius, start + (sign * sweep * step) / steps),
    );
  });

/**
 * Returns the members' hull with its nearest edge pushed inwards round each intruder (a server that is not a member).
 */
const bentHull = (
  members: readonly Point[],
  intruders: readonly Point[],
  reach: number,
  clearance: number,
): QuorumOutline => {
  const edges = polygonEdgesOf(convexHull(members));
  const remoteness = (point: Point, [a, b]: Segment): number => {
    // The hull of two members has two coinciding edges. Prefer the one that faces the point.
    const isBehind = (b.x - a.x) * (point.y - a.y) > (b.y - a.y) * (point.x - a.x);
    return distanceToSegment(point, a, b) + Number(isBehind);
  };
  const nearestEdge = (point: Point): Segment =>
    edges.reduce((best, edge) => (remoteness(point, edge) < remoteness(point, best) ? edge : best));
  const pulleys = edges.flatMap((edge) => [
    { ...edge[0], radius: reach },
    ...intruders
      .filter((point) => nearestEdge(point) === edge)
      .sort((one, other) => distance(edge[0], one) - distance(edge[0], other))
      .map((point) => ({ ...point, radius: -clearance })),
  ]);
  return polygonEdgesOf(pulleys).some((pair) => Number.isNaN(normalBetween(...pair)))
    ? []
    : beltAround(pulleys);
};

const crossesItself = (outline: QuorumOutline): boolean =>
  polygonEdgesOf(outline).some((edge, index, edges) =>
    edges
      .slice(index + 2, index === 0 ? -1 : undefined)
      .some((other) => intersection(...edge, ...other) !== null),
  );

/** Returns one outline round all the members that keeps clear of the others, if it finds one. */
const singleOutline = (
  members: readonly Point[],
  others: readonly Point[],
  radius: number,
  padding: number,
): QuorumOutline | null => {
  const hull = roundedHull(members, radius + padding);
  const intruders = others.filter(
    (point) => signedDistance(point, hull) < radius + BEND_GAP - MIN_GAP,
  );
  const enclosesAll = (outline: QuorumOutline): boolean =>
    members.every((point) => signedDistance(point, outline) <= -radius - MIN_GAP);
  // Check that the hull encloses every member, because its fixed directions can miss one that is nearly in line with
  // two others.
  if (intruders.length === 0 && enclosesAll(hull)) return hull;
  if (members.length === 1) return null;
  const bent = bentHull(members, intruders, radius + padding, radius + BEND_GAP);
  const isExact =
    enclosesAll(bent) && others.every((point) => signedDistance(point, bent) >= radius + MIN_GAP);
  return isExact && !crossesItself(bent) ? bent : null;
};

/**
 * Returns outlines that enclose the members' discs and touch no other: a rounded hull, bent where it would take in
 * another server, or else a ring round each member. Returns null if two discs are too close even for that.
 */
export const encloseMembers = (
  members: readonly Point[],
  others: readonly Point[],
  radius: number,
  padding: number,
): readonly QuorumOutline[] | null => {
  if (members.length === 0) return [];
  const single = singleOutline(members, others, radius, padding);
  if (single !== null) return [single];
  const rings = members.flatMap((member) => {
    const gap = Math.min(...others.map((other) => distance(member, other))) - 2 * radius;
    return gap < 2 * MIN_GAP
      ? []
      : [roundedHull([member], radius + Math.min(padding, gap - MIN_GAP))];
  });
  return rings.length === members.length ? rings : null;
};
