import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Box, boxAround, distance, type Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { coveredArea } from './place-messages.ts';

const RADIUS = 12;
const ANGLES_DEGREES = [45, 135, -45, -135, 0, 180, 90, -90].flatMap((degrees) => [
  degrees,
  degrees + 15,
  degrees - 15,
]);
/**
 * The distances from its disc's edge to try for a stopwatch. The larger ones help if chips and a role surround the
 * disc.
 */
const GAPS = [0, 8, 16];
/** The cost per unit of area of covering a server's chips or role, which outweighs the other two costs. */
const COVERING = 1_000;
/**
 * The cost per unit of distance from the stopwatch's own disc. It is high, so that a stopwatch leaves its disc only to
 * avoid covering something.
 */
const DETACHING = 100;
/**
 * The cost of being near another server, where the links and messages are. It is divided by the distance to that
 * server.
 */
const CROWDING = 20_000;

/** Places a node's stopwatch on the edge of its disc or card, where it covers least and faces away from the links. */
export const placeTimerButton = (
  layout: StageLayout,
  id: NodeId,
  obstacles: readonly Box[],
): Box => {
  const { clients, metrics, points, size } = layout;
  const { x, y } = points.get(id) ?? { x: 0, y: 0 };
  const card = clients.get(id)?.box;
  const reach = metrics.radius + RADIUS - 2;
  const centres = card
    ? [card.bottom + 6, card.top - 6].flatMap((edge) =>
        [card.left + RADIUS, card.right - RADIUS].map((side) => ({ x: side, y: edge })),
      )
    : GAPS.flatMap((gap) =>
        ANGLES_DEGREES.map((degrees) => {
          const angle = (degrees * Math.PI) / 180;
          return { x: x + (reach + gap) * Math.cos(angle), y: y + (reach + gap) * Math.sin(angle) };
        }),
      );
  const others = [...points].filter(([other]) => other !== id && !clients.has(other));
  const costOf = (centre: Point): number =>
    COVERING * coveredArea(boxAround(centre, RADIUS, RADIUS), obstacles, size) +
    (card ? 0 : DETACHING * distance({ x, y }, centre)) +
    others.reduce((sum, [, point]) => sum + CROWDING / distance(point, centre), 0);
  const best = centres.reduce((one, other) => (costOf(other) < costOf(one) - 1 ? other : one));
  return boxAround(best, RADIUS, RADIUS);
};
