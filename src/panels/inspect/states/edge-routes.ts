import type { FigurePoint, FigureSize } from '../../../figures/shapes.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';
import { isStateWithin } from './chart-graph.ts';

/** A box, by its upper left corner. */
export type Rectangle = FigurePoint & FigureSize;

const CORNER = 14;
/** When an edge is routed around substates, it runs this far inside their parent's border. */
const INSET = 6;
const SAMPLES = 24;

const mix = (from: FigurePoint, to: FigurePoint, share: number): FigurePoint => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
});

const contains = (box: Rectangle, { x, y }: FigurePoint): boolean =>
  x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;

const crossesAny = (from: FigurePoint, to: FigurePoint, boxes: readonly Rectangle[]): boolean =>
  Array.from({ length: SAMPLES }, (_, step) => mix(from, to, step / SAMPLES)).some((point) =>
    boxes.some((box) => contains(box, point)),
  );

/**
 * Returns the point on a box's border that faces `point`, away from the corners. Different points map to different
 * border points, so that edges do not share an end.
 */
export const borderPointTowards = (
  { x, y, width, height }: Rectangle,
  point: FigurePoint,
): FigurePoint => {
  const along = (value: number, start: number, length: number): number => {
    const [centre, reach] = [start + length / 2, length / 2 - CORNER / 2];
    return centre + reach * Math.tanh(((value - centre) / length) * 1.6);
  };
  const [beyondX, beyondY] = [
    Math.max(x - point.x, point.x - x - width),
    Math.max(y - point.y, point.y - y - height),
  ];
  return beyondY > 0 && beyondX < 2 * beyondY
    ? { x: along(point.x, x, width), y: clamp(point.y, y, y + height) }
    : { x: clamp(point.x, x, x + width), y: along(point.y, y, height) };
};

/**
 * Returns a route from `from`, a point outside `states[0]`, to the state `id`, which is that state or one nested in it.
 * The route avoids the other substates, and also the `labels` if it can.
 */
export const routeIntoNestedState = (
  id: string,
  states: readonly (Rectangle & { readonly id: string })[],
  from: FigurePoint,
  labels: readonly Rectangle[],
): readonly FigurePoint[] => {
  const [outer, goal] = [states[0], states.find((each) => each.id === id)];
  if (outer === undefined || goal === undefined) return [];
  const obstacles = states.filter(
    (each) => !isStateWithin(id, each.id) && !isStateWithin(each.id, id),
  );
  const avoids =
    (boxes: readonly Rectangle[]) =>
    (way: readonly FigurePoint[]): boolean =>
      way.every((end, index) => !crossesAny(way[index - 1] ?? from, end, boxes));
  const [left, right, top, bottom] = [
    outer.x + INSET,
    outer.x + outer.width - INSET,
    outer.y + INSET,
    outer.y + outer.height - INSET,
  ];
  const sides = from.x < outer.x + outer.width / 2 ? [left, right] : [right, left];
  const ways = [
    [],
    ...sides.map((x) => [
      { x, y: clamp(from.y, top, bottom) },
      { x, y: goal.y + goal.height / 2 },
    ]),
    ...[bottom, top].map((y) => [
      { x: clamp(from.x, left, right), y },
      { x: goal.x + goal.width / 2, y },
    ]),
  ].map((bends) => [...bends, borderPointTowards(goal, bends.at(-1) ?? from)]);
  return (
    ways.find(avoids([...obstacles, ...labels])) ?? ways.find(avoids(obstacles)) ?? ways[0] ?? []
  );
};

/**
 * Returns an extra bend for an edge from `boxes[index]` towards `next`, which takes it past the neighbouring boxes.
 * Returns no point if the direct line crosses none of them.
 */
export const bendAroundNeighbours = (
  boxes: readonly Rectangle[],
  index: number,
  next: FigurePoint,
  direction: 'TB' | 'LR',
): readonly FigurePoint[] => {
  const own = boxes[index];
  if (own === undefined) return [];
  const port = borderPointTowards(own, next);
  const crossed = boxes.filter(
    (box) =>
      box !== own &&
      crossesAny(port, next, [
        {
          x: box.x - INSET,
          y: box.y - INSET,
          width: box.width + 2 * INSET,
          height: box.height + 2 * INSET,
        },
      ]),
  );
  if (crossed.length === 0) return [];
  const [axis, length] =
    direction === 'TB' ? (['y', 'height'] as const) : (['x', 'width'] as const);
  const borders = [own, ...crossed].flatMap((box) => [
    box[axis] - CORNER,
    box[axis] + box[length] + CORNER,
  ]);
  return [{ ...port, [axis]: clamp(next[axis], Math.min(...borders), Math.max(...borders)) }];
};

/** Returns a loop around a box's upper right corner. */
export const selfLoopOnCorner = ({ x, y, width }: Rectangle): readonly FigurePoint[] =>
  [
    [-1, 0],
    [-1, -1],
    [1, -1],
    [1, 1],
    [0, 1],
  ].map(([across = 0, down = 0]) => ({
    x: x + width + across * (CORNER - 1),
    y: y + down * (CORNER - 1),
  }));

/** How far a labelled self-transition extends from its state's box. */
export const SELF_LOOP_REACH = 22;

/** Returns a loop on the side of a box that is free for its label: the right in a column of states, the bottom in a row. */
export const selfLoopOnSide = (
  { x, y, width, height }: Rectangle,
  direction: 'TB' | 'LR',
): readonly FigurePoint[] =>
  [
    [0, -8],
    [SELF_LOOP_REACH, -13],
    [SELF_LOOP_REACH, 13],
    [0, 8],
  ].map(([out = 0, along = 0]) =>
    direction === 'TB'
      ? { x: x + width + out, y: y + height / 2 + along }
      : { x: x + width / 2 + along, y: y + height + out },
  );

const BEND_RADIUS = 28;
const BEND_SHARES = [0, 0.17, 0.33, 0.5, 0.67, 0.83, 1];

/** Rounds a line's bends. The result is still a list of points, which a token can follow. */
export const roundCorners = (points: readonly FigurePoint[]): readonly FigurePoint[] =>
  points.flatMap((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (before === undefined || after === undefined) return point;
    const towards = (other: FigurePoint): FigurePoint =>
      mix(
        point,
        other,
        Math.min(0.5, BEND_RADIUS / Math.hypot(other.x - point.x, other.y - point.y)),
      );
    return BEND_SHARES.map((share) =>
      mix(mix(towards(before), point, share), mix(point, towards(after), share), share),
    );
  });
