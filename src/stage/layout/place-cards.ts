import type { NodeId } from '../../sim/data/identifiers.ts';
import {
  CARD_SIZES,
  type CardSize,
  type ClientPlacement,
  clientPlacement,
} from './client-placement.ts';
import { type Box, boxesOverlap, growBox, ORIGIN, type Point } from './geometry.ts';
import { MIN_NODE_GAP } from './node-metrics.ts';

/** The position that a client's card aims for, and the constraints on where it may go. */
export interface ClientCardTargetPosition {
  readonly id: NodeId;
  readonly point: Point;
  /** The area that a card of some size must stay in. */
  readonly areaFor: (size: CardSize) => Box;
  /** Set if the card must touch the area's left or right edge. */
  readonly staysOnFlank?: boolean;
  /** The distance to keep from other cards, if more than usual. */
  readonly gap?: number;
  readonly accepts?: (placement: ClientPlacement) => boolean;
}

/** The placed card of each client. */
export type ClientCardPlacements = ReadonlyMap<NodeId, ClientPlacement>;

/**
 * Moving a card horizontally costs this many times as much as moving it vertically, so that it slides along the stage's
 * edge rather than leave it.
 */
const SIDEWAYS_WEIGHT = 3;
/** A tiny gap from obstacles, so that rounding errors do not make touching boxes overlap. */
const TOLERANCE = 0.001;
/** With more clients than this, full cards would crowd out the servers. */
const MAX_FULL_CARDS = 4;

/** Lists the coordinates worth trying in a range, nearest first: the wanted one, the ends and the obstacles' edges. */
const stopsNear = (wanted: number, first: number, last: number, edges: readonly number[]) =>
  [first, last, ...[wanted, ...edges].filter((stop) => stop > first && stop < last)].sort(
    (one, other) => Math.abs(one - wanted) - Math.abs(other - wanted),
  );

/** Places a card at its target, or as near to it as the obstacles allow. Returns undefined if there is no room. */
export const placeCard = (
  { accepts, areaFor, point, staysOnFlank }: ClientCardTargetPosition,
  size: CardSize,
  obstacles: readonly Box[],
): ClientPlacement | undefined => {
  const area = areaFor(size);
  const { left, right, top, bottom } = clientPlacement(ORIGIN, size).box;
  if (bottom - top > area.bottom - area.top + TOLERANCE) return undefined;
  const inArea = obstacles.filter((box) => boxesOverlap(box, area));
  const xs = new Set<number>();
  if (!staysOnFlank)
    for (const box of inArea)
      xs.add(box.left - right - TOLERANCE).add(box.right - left + TOLERANCE);
  let best: ClientPlacement | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const x of stopsNear(point.x, area.left - left, area.right - right, [...xs])) {
    const sideways = SIDEWAYS_WEIGHT * Math.abs(x - point.x);
    if (sideways >= least) break;
    const column = inArea.filter((box) => box.left < x + right && x + left < box.right);
    const ys: number[] = [];
    for (const box of column) ys.push(box.top - bottom - TOLERANCE, box.bottom - top + TOLERANCE);
    for (const y of stopsNear(point.y, area.top - top, area.bottom - bottom, ys)) {
      const cost = sideways + Math.abs(y - point.y);
      if (cost >= least) break;
      if (column.some((box) => box.top < y + bottom && y + top < box.bottom)) continue;
      const placement = clientPlacement({ x, y }, size);
      if (accepts?.(placement) ?? true) [best, least] = [placement, cost];
    }
  }
  return best;
};

const boxesOf = (cards: ClientCardPlacements, gap = MIN_NODE_GAP): readonly Box[] =>
  [...cards.values()].map(({ box }) => growBox(box, gap));

/**
 * Places the cards in order, all in the largest size at which they all fit. Returns null if they fit in no size that
 * costs less than `budget`.
 */
export const placeCards = (
  targets: readonly ClientCardTargetPosition[],
  obstacles: readonly Box[],
  budget = Number.POSITIVE_INFINITY,
): { readonly cards: ClientCardPlacements; readonly cost: number } | null => {
  for (const size of CARD_SIZES.slice(targets.length > MAX_FULL_CARDS ? 1 : 0)) {
    if (size.cost >= budget) break;
    const cards = new Map<NodeId, ClientPlacement>();
    for (const target of targets) {
      const card = placeCard(target, size, [...obstacles, ...boxesOf(cards, target.gap)]);
      if (card === undefined) break;
      cards.set(target.id, card);
    }
    if (cards.size === targets.length) return { cards, cost: size.cost };
  }
  return null;
};

/**
 * Adds cards without moving the others, in the same size if they fit and otherwise smaller. A card that finds no room
 * is left out.
 */
export const addCards = (
  placed: ClientCardPlacements,
  targets: readonly ClientCardTargetPosition[],
  obstacles: readonly Box[],
): ClientCardPlacements => {
  const cards = new Map(placed);
  const [first] = placed.values();
  const sizes = CARD_SIZES.slice(
    first ? CARD_SIZES.findIndex(({ width }) => width === first.width) : 0,
  );
  for (const target of targets)
    for (const size of sizes) {
      const card = placeCard(target, size, [...obstacles, ...boxesOf(cards, target.gap)]);
      if (card === undefined) continue;
      cards.set(target.id, card);
      break;
    }
  return cards;
};
