import type { NetworkComponent } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { SMALLEST_CARD_SIZE } from '../layout/client-placement.ts';
import { areaInsideMargins } from '../layout/flanks.ts';
import {
  type Box,
  boxesOverlap,
  convexHull,
  distance,
  firstIntersection,
  growBox,
  isBoxClearOfPolygon,
  type Point,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { type ClientCardTargetPosition, placeCards } from '../layout/place-cards.ts';
import { serverBoxesOf } from '../layout/row-slots.ts';

/** The room that a boundary needs between a card and another side's nodes. */
const CLEARANCE = 18;

/**
 * For a partition in which the servers do not move, moves each client that is nearest to another side's server, or too
 * close to that side's nodes, so that no boundary has to squeeze past it. The `fixed` nodes stay where they are.
 */
export const moveClientsToTheirSide = (
  whole: StageLayout,
  parts: readonly NetworkComponent[],
  fixed: readonly NodeId[],
  covered: readonly Box[],
): StageLayout => {
  if (parts.length < 2) return whole;
  const servers = parts.flatMap((part) => part.servers);
  const pointsOf = (ids: readonly NodeId[]) => ids.flatMap((id) => whole.points.get(id) ?? []);
  const boxesOf = (ids: readonly NodeId[]) =>
    ids.flatMap((id) => whole.clients.get(id)?.box ?? serverBoxesOf(whole, id));
  const nearest = (point: Point, ids: readonly NodeId[]): number =>
    Math.min(...pointsOf(ids).map((other) => distance(point, other)));
  const hull = convexHull(pointsOf(servers));
  const targets = [...whole.clients]
    .filter(([id]) => !fixed.includes(id))
    .map(([id, card]) => {
      const own = parts.find(({ clients }) => clients.includes(id))?.servers ?? servers;
      const others = servers.filter((server) => !own.includes(server));
      const foreign = boxesOf(others).map((box) => growBox(box, CLEARANCE));
      const barrier = convexHull(pointsOf(others));
      const accepts: ClientCardTargetPosition['accepts'] = ({ box, point }) =>
        nearest(point, own) + CLEARANCE < nearest(point, others) &&
        pointsOf(own).some(
          (to) => firstIntersection(point, to, [...barrier, ...barrier]) === null,
        ) &&
        !foreign.some((other) => boxesOverlap(box, other)) &&
        isBoxClearOfPolygon(box, hull, CLEARANCE / 2);
      return {
        id,
        accepts,
        gap: CLEARANCE,
        point: card.point,
        areaFor: () => areaInsideMargins(whole.size),
        isStray: !accepts(card),
      };
    })
    .sort((one, other) => Number(one.isStray) - Number(other.isStray));
  if (!targets.some(({ isStray }) => isStray)) return whole;
  const standing = boxesOf([...servers, ...fixed.filter((id) => whole.clients.has(id))]);
  const obstacles = [...covered, ...standing.map((box) => growBox(box, CLEARANCE + 1))];
  const placed =
    placeCards(targets, obstacles, SMALLEST_CARD_SIZE.cost) ??
    placeCards(targets, [...covered, ...standing]);
  const cards = [...(placed?.cards ?? [])];
  return {
    ...whole,
    clients: new Map([...whole.clients, ...cards]),
    points: new Map([...whole.points, ...cards.map(([id, { point }]) => [id, point] as const)]),
  };
};
