import type { FigurePoint, FigureSize } from '../../../figures/shapes.ts';

/** A rectangle, centred on its position. */
export type Obstacle = FigurePoint & FigureSize;

/** The penalty for each bend in a route, as an equivalent extra length. */
const BEND_COST = 6;
/** How far a box's outline extends beyond its rectangle. */
const BORDER = 1;
/**
 * How far a route stays from the left and right sides of a box. The ends of arrows are always at least this far from a
 * box.
 */
const SIDE_CLEARANCE = 1.5;

/** Returns whether a line from left to right passes through a rectangle. */
const crosses = (
  from: FigurePoint,
  to: FigurePoint,
  { x, y, width, height }: Obstacle,
): boolean => {
  const [left, right] = [
    Math.max(from.x, x - width / 2 - BORDER),
    Math.min(to.x, x + width / 2 + BORDER),
  ];
  if (left > right) return false;
  const slope = (to.y - from.y) / (to.x - from.x);
  const [a, b] =
    from.x === to.x
      ? [from.y, to.y]
      : [from.y + slope * (left - from.x), from.y + slope * (right - from.x)];
  return Math.min(a, b) < y + height / 2 + BORDER && Math.max(a, b) > y - height / 2 - BORDER;
};

const cornersOf = ({ x, y, width, height }: Obstacle, clearance: number): readonly FigurePoint[] =>
  [-1, 1].flatMap((side) =>
    [-1, 1].map((level) => ({
      x: x + side * (width / 2 + SIDE_CLEARANCE),
      y: y + level * (height / 2 + clearance),
    })),
  );

const shortestRoute = (
  from: FigurePoint,
  to: FigurePoint,
  obstacles: readonly Obstacle[],
  clearance: number,
): readonly FigurePoint[] => {
  const corners = obstacles
    .flatMap((each) => cornersOf(each, clearance))
    .filter(({ x }) => from.x <= x && x <= to.x)
    .sort((a, b) => a.x - b.x);
  const reached = [{ end: from, cost: 0, points: [from] }];
  for (const end of [...corners, to]) {
    let [best, cost]: [readonly FigurePoint[] | null, number] = [null, Infinity];
    for (const each of reached) {
      const total = each.cost + BEND_COST + Math.hypot(end.x - each.end.x, end.y - each.end.y);
      if (total < cost && !obstacles.some((box) => crosses(each.end, end, box)))
        [best, cost] = [each.points, total];
    }
    if (best) reached.push({ end, cost, points: [...best, end] });
  }
  return reached.find(({ end }) => end === to)?.points ?? [from, to];
};

/**
 * Returns the points of a short route from `from` to `to`. The route only goes rightwards, and passes above or below
 * the `boxes` at a distance of `clearance`.
 */
export const routeAround = (
  from: FigurePoint,
  to: FigurePoint,
  boxes: readonly Obstacle[],
  clearance: number,
): readonly FigurePoint[] => {
  // Most boxes are never in the way, so the search starts with none, and adds only the boxes that its previous route
  // crossed.
  const improve = (
    points: readonly FigurePoint[],
    known: readonly Obstacle[],
  ): readonly FigurePoint[] => {
    const met = boxes.filter(
      (box) =>
        points.some((point, index) => crosses(points[index - 1] ?? point, point, box)) &&
        !known.includes(box),
    );
    const all = [...known, ...met];
    return met.length === 0 ? points : improve(shortestRoute(from, to, all, clearance), all);
  };
  return improve([from, to], []);
};
