import { lazy } from '../../kit/protocol/lazy.ts';
import { type LinkKey, linkKey, type NetworkComponent } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import {
  boxAround,
  boxesAlong,
  distance,
  interpolate,
  type MessageLane,
  type Point,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { borderPoint } from '../links/lanes.ts';
import { laneFractionAtBoundary, type PartitionZones } from './boundaries.ts';
import { GRID_CELL_SIZE, PHONE_GRID_CELL_SIZE, StageCellGrid } from './grid.ts';
import { roundZoneCorners } from './trace-zones.ts';

/** The distance that a route prefers to keep from a boundary. */
const CLEARANCE = 2.5 * GRID_CELL_SIZE;

/** The cost, in cells of detour, of a cell near a boundary. `UNDER_NODE_WEIGHT` is the same for a cell under a node. */
const NEAR_BOUNDARY_WEIGHT = 4;
const NOTE_CLEARANCE = 6;
const UNDER_NODE_WEIGHT = 12;

/** With more nodes than this, links are not rerouted: there are too many to search a route for each during Play. */
const MAX_NODES = 40;

const SAMPLE_SPACING = 4;

/** Returns a lane along a polyline, sampled evenly so that messages keep a steady speed. */
const laneAlong = (line: readonly Point[], { degrees, start }: MessageLane): MessageLane => {
  const via = line.slice(0, 1);
  let left = SAMPLE_SPACING;
  line.forEach((to, index) => {
    const from = line[index - 1] ?? to;
    const length = distance(from, to);
    for (; left < length; left += SAMPLE_SPACING) via.push(interpolate(from, to, left / length));
    left -= length;
  });
  const end = line.at(-1) ?? start;
  return { start: via[0] ?? start, control: via.at(-3) ?? start, end, degrees, via: [...via, end] };
};

/**
 * Returns a layout in which a link between two nodes of one side goes around the other sides' zones.
 * A route is searched when it is first needed.
 */
export const withLinksRoutedInsideZones = (
  layout: StageLayout,
  parts: readonly NetworkComponent[],
  { boundaries }: PartitionZones,
): StageLayout => {
  if (layout.points.size > MAX_NODES) return layout;
  const sides = new Map(
    parts.flatMap(({ servers, clients }, side) =>
      [...servers, ...clients].map((id) => [id, side] as const),
    ),
  );
  // Finer than the zones' grid, so that a route fits through the narrowest part of a zone.
  const grid = new StageCellGrid(
    layout.size,
    (layout.isOnPhone ? PHONE_GRID_CELL_SIZE : GRID_CELL_SIZE) / 2,
  );
  const { radius } = layout.metrics;
  const weigh = lazy(() => {
    const onBoundary = boundaries.flatMap(({ line }) => grid.cellsAlong(line));
    const distances = grid.distancesFrom(onBoundary, CLEARANCE);
    const isUnderNode = new Uint8Array(grid.count);
    for (const point of layout.points.values())
      for (const cell of grid.cellsIn(boxAround(point, radius, radius))) isUnderNode[cell] = 1;
    return (cell: number): number => {
      const far = distances[cell] ?? 0;
      if (far === 0) return Number.POSITIVE_INFINITY;
      if (isUnderNode[cell] === 1) return UNDER_NODE_WEIGHT;
      return far < CLEARANCE ? NEAR_BOUNDARY_WEIGHT : 1;
    };
  });
  const route = (from: NodeId, to: NodeId, direct: MessageLane): MessageLane | null => {
    const origin = layout.points.get(from) ?? direct.start;
    const target = layout.points.get(to) ?? direct.end;
    const goal = grid.cellAt(target);
    const corners = grid.findPath([grid.cellAt(origin)], (cell) => cell === goal, weigh());
    if (corners === null) return null;
    const isClearOf = (id: NodeId, centre: Point, point: Point): boolean =>
      distance(centre, borderPoint(layout, id, point)) > 0;
    const bends = corners.filter(
      (point) => isClearOf(from, origin, point) && isClearOf(to, target, point),
    );
    const line = [
      borderPoint(layout, from, bends[0] ?? target),
      ...bends,
      borderPoint(layout, to, bends.at(-1) ?? origin),
    ];
    const rounded = laneAlong(roundZoneCorners(line, false), direct);
    if (laneFractionAtBoundary(rounded, boundaries) === null) return rounded;
    const angular = laneAlong(line, direct);
    // If a boundary grazes a card, it can also cross the line from the card's border to the first bend. In that case,
    // follow the grid's path exactly.
    return laneFractionAtBoundary(angular, boundaries) === null
      ? angular
      : laneAlong(corners, direct);
  };
  const routes = new Map<LinkKey, MessageLane | null>();
  return {
    ...layout,
    // Copy the map, because the rows of chips are cached by its identity, and their notes depend on the boundary.
    points: new Map(layout.points),
    reserved: boundaries.flatMap(({ line }) => boxesAlong(line, NOTE_CLEARANCE)),
    confine: (from, to, direct) => {
      const isWithinSide = sides.has(from) && sides.get(from) === sides.get(to);
      if (!isWithinSide || laneFractionAtBoundary(direct, boundaries) === null) return direct;
      const key = linkKey(from, to);
      if (!routes.has(key)) routes.set(key, route(from, to, direct));
      return routes.get(key) ?? direct;
    },
  };
};
