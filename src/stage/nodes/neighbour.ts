import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Point } from '../layout/geometry.ts';

/** The directions of the arrow keys. */
const directions: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};

/** Returns the nearest node in the direction of an arrow key, or null. */
const nearestTowards = (
  points: ReadonlyMap<NodeId, Point>,
  from: NodeId,
  key: string,
): NodeId | null => {
  const direction = directions[key];
  const origin = points.get(from);
  if (direction === undefined || origin === undefined) return null;
  let nearest: NodeId | null = null;
  let least = Number.POSITIVE_INFINITY;
  for (const [id, { x, y }] of points) {
    const along = (x - origin.x) * direction.x + (y - origin.y) * direction.y;
    const aside = Math.abs((x - origin.x) * direction.y) + Math.abs((y - origin.y) * direction.x);
    if (id === from || along <= 0 || aside > along * 3) continue;
    const cost = along + aside * 2;
    if (cost < least) {
      least = cost;
      nearest = id;
    }
  }
  return nearest;
};

/** Returns whether steps to the nearest node lead from every node to every other. */
const isConnected = (points: ReadonlyMap<NodeId, Point>): boolean => {
  const steps = new Map(
    [...points.keys()].map((id) => [
      id,
      Object.keys(directions).flatMap((key) => nearestTowards(points, id, key) ?? []),
    ]),
  );
  return [...points.keys()].every((start) => {
    const reached = new Set([start]);
    for (const id of reached) for (const next of steps.get(id) ?? []) reached.add(next);
    return reached.size === points.size;
  });
};

/**
 * Returns the node to which an arrow key leads, or null. That is normally the nearest node in the key's direction. If
 * that rule would leave some node unreachable, Left and Right visit every node in turn instead.
 */
export const nodeInArrowKeyDirection = (
  points: ReadonlyMap<NodeId, Point>,
  from: NodeId,
  key: string,
): NodeId | null => {
  const step = directions[key]?.x ?? 0;
  if (step === 0 || isConnected(points)) return nearestTowards(points, from, key);
  const order = [...points].sort(([, a], [, b]) => a.x - b.x || a.y - b.y).map(([id]) => id);
  return order[order.indexOf(from) + step] ?? null;
};
