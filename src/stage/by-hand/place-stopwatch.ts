import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Box, boxAround, distance, type Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { coveredArea } from './place-messages.ts';

const RADIUS = 12;
const ANGLES_DEGREES = [45, 135, -45, -135, 0, 180, 90, -90];
/** Weighs nearness to another server, where links and messages are, against a covered area. */
const CROWDING = 20_000;

/** Places a node's stopwatch on the edge of its disc or card, where it covers least and faces away from the links. */
export const placeStopwatch = (layout: StageLayout, id: NodeId, obstacles: readonly Box[]): Box => {
  const { clients, metrics, points, size } = layout;
  const { x, y } = points.get(id) ?? { x: 0, y: 0 };
  const card = clients.get(id)?.box;
  const reach = metrics.radius + RADIUS - 2;
  const centres = card
    ? [card.bottom + 6, card.top - 6].flatMap((edge) =>
        [card.left + RADIUS, card.right - RADIUS].map((side) => ({ x: side, y: edge })),
      )
    : ANGLES_DEGREES.map((degrees) => {
        const angle = (degrees * Math.PI) / 180;
        return { x: x + reach * Math.cos(angle), y: y + reach * Math.sin(angle) };
      });
  const others = [...points].filter(([other]) => other !== id && !clients.has(other));
  const costOf = (centre: Point): number =>
    coveredArea(boxAround(centre, RADIUS, RADIUS), obstacles, size) +
    others.reduce((sum, [, point]) => sum + CROWDING / distance(point, centre), 0);
  const best = centres.reduce((one, other) => (costOf(other) < costOf(one) - 1 ? other : one));
  return boxAround(best, RADIUS, RADIUS);
};
