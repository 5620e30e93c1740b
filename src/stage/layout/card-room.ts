import type { ClusterMembers } from '../../narration/cluster.ts';
import type { ClientHomeServers } from '../../session/network/home-servers.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { MAX_SERVERS_ON_CIRCLE } from './circle.ts';
import { cardTargetsLeftAndRight } from './flanks.ts';
import { type Box, convexHull, distanceToBox, growBox, isInsidePolygon } from './geometry.ts';
import { areaForStoredPositions, fromStageFraction, layoutStage } from './layout.ts';
import { MIN_NODE_GAP } from './node-metrics.ts';
import {
  addCards,
  type ClientCardPlacements,
  type ClientCardTargetPosition,
  placeCards,
} from './place-cards.ts';
import { serverBoxesOf } from './row-slots.ts';
import type { RoomForClientCards, StagePlan } from './stage-plan.ts';

/** The nodes that a scenario opens with, and their stored positions. */
interface StoredNodes {
  readonly planned: ClusterMembers;
  readonly homes: ClientHomeServers;
  readonly positions: NonNullable<Scenario['positions']>;
}

/** A client's card shrinks rather than move further than this from its stored position. */
const MAX_CARD_SHIFT = 60;

/**
 * Returns the servers' boxes at their stored positions as `obstacles`, and `targetsOf`, which gives the positions that
 * clients' cards should aim for among them.
 */
export const cardSurroundingsOf = (
  plan: StagePlan,
  { homes, positions }: Pick<StoredNodes, 'homes' | 'positions'>,
  covered: readonly Box[],
) => {
  const layout = layoutStage({ ...plan, clients: new Map() }, positions, covered);
  const { points: servers, size } = layout;
  const area = areaForStoredPositions(plan, covered);
  const hull = convexHull([...servers.values()]);
  const parts = [...servers.keys()].flatMap((id) => serverBoxesOf(layout, id));
  const targetsOf = (
    ids: readonly NodeId[],
    placed?: ClientCardPlacements,
  ): readonly ClientCardTargetPosition[] =>
    cardTargetsLeftAndRight(ids, { size, homes, servers }, placed).map((target) => {
      const stored = positions[target.id];
      if (stored === undefined) return target;
      const point = fromStageFraction(stored, area);
      const accepts: ClientCardTargetPosition['accepts'] = (card) =>
        (distanceToBox(point, card.box) <= MAX_CARD_SHIFT || card.box.bottom > area.bottom) &&
        (isInsidePolygon(point, hull) || !isInsidePolygon(card.point, hull));
      return { ...target, point, accepts };
    });
  return {
    targetsOf,
    obstacles: [...covered, ...parts].map((box) => growBox(box, MIN_NODE_GAP / 2)),
  };
};

const VACANCY = 'vacancy';
const NO_VACANCY_COST = 300;

/**
 * Places the cards of the scenario's initial clients, if possible so that one more can be added without moving them.
 */
export const placeInitialClientCards = (
  { obstacles, targetsOf }: ReturnType<typeof cardSurroundingsOf>,
  ids: readonly NodeId[],
): ReturnType<typeof placeCards> => {
  const largest = placeCards(targetsOf(ids), obstacles);
  if (largest === null || ids.length === 0) return largest;
  if (addCards(largest.cards, targetsOf([VACANCY], largest.cards), obstacles).has(VACANCY))
    return largest;
  const smaller = placeCards(
    targetsOf([...ids, VACANCY]),
    obstacles,
    largest.cost + NO_VACANCY_COST,
  );
  return smaller
    ? { ...smaller, cards: new Map([...smaller.cards].slice(0, -1)) }
    : { ...largest, cost: largest.cost + NO_VACANCY_COST };
};

/**
 * The margins that the servers may leave free for clients' cards. Their costs are on the same scale as those of smaller
 * cards.
 */
const CARD_ROOMS = [
  { left: 0, right: 0, foot: 0, cost: 0, minWidth: 0 },
  { left: 156, right: 156, foot: 0, cost: 90, minWidth: 790 },
  { left: 112, right: 112, foot: 0, cost: 60, minWidth: 700 },
  { left: 0, right: 0, foot: 52, cost: 90, minWidth: 0 },
  { left: 0, right: 0, foot: 102, cost: 200, minWidth: 0 },
  { left: 116, right: 0, foot: 0, cost: 160, minWidth: 500 },
  { left: 76, right: 0, foot: 0, cost: 160, minWidth: 0 },
] as const;

/**
 * Chooses the margins to leave for clients' cards. A margin moves servers with stored positions closer together, and is
 * used only if the cards would otherwise be too small.
 */
export const chooseRoomForClientCards = (
  plan: StagePlan,
  nodes: StoredNodes,
  covered: readonly Box[],
): RoomForClientCards => {
  let best: RoomForClientCards = CARD_ROOMS[0];
  let least = Number.POSITIVE_INFINITY;
  for (const cardRoom of CARD_ROOMS) {
    const { cost, foot, minWidth } = cardRoom;
    // Never put the cards below a large grid, where a card could not join a side of a partition that has only the upper
    // rows.
    const isRemote = foot > 0 && plan.servers.size > MAX_SERVERS_ON_CIRCLE;
    if (cost >= least || plan.size.width < minWidth || isRemote) continue;
    const placed = placeInitialClientCards(
      cardSurroundingsOf({ ...plan, cardRoom }, nodes, covered),
      nodes.planned.clients,
    );
    if (placed !== null && cost + placed.cost < least)
      [best, least] = [cardRoom, cost + placed.cost];
  }
  return best;
};
