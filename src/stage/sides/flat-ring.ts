import { clamp, sum } from '../../sim/data/arithmetic.ts';
import type { Box } from '../layout/geometry.ts';
import { type NodeMetrics, nodeMetrics } from '../layout/node-metrics.ts';
import { GAP_BETWEEN_SIDES, mapBothSides, type PerSide, widthOf } from './areas.ts';
import { headingHeight, reserveHeading } from './headings.ts';
import {
  type PartitionLayoutCandidate,
  type PartitionSideLayout,
  quorumOutlineReach,
  type ServerSlot,
} from './slots.ts';

/**
 * The room that a side leaves for clients' cards: at its outer edge, next to the gap between the sides, and at its
 * foot.
 */
interface CardRoom {
  readonly flank: number;
  readonly gap: number;
  readonly foot: number;
}

/** The most servers in this flat layout. More need the rows and links of a larger stage. */
export const MAX_SERVERS_ON_FLAT_RING = 7;

/**
 * The disc sizes to try, with their costs. These servers have no row slots, so a disc's size also decides the width of
 * its row.
 */
const DISCS: readonly (readonly [NodeMetrics, cost: number])[] = [
  [nodeMetrics('compact', 24), 0],
  [nodeMetrics('small', 24), 40],
  [nodeMetrics('small', 22), 90],
  [nodeMetrics('small', 18), 300],
  [nodeMetrics('small', 16), 380],
];
const CARD_ROOMS: readonly CardRoom[] = [
  { flank: 164, gap: 0, foot: 0 },
  { flank: 116, gap: 0, foot: 0 },
  { flank: 0, gap: 0, foot: 50 },
  { flank: 0, gap: 76, foot: 0 },
  { flank: 0, gap: 52, foot: 0 },
  { flank: 72, gap: 0, foot: 0 },
  { flank: 0, gap: 30, foot: 0 },
  { flank: 0, gap: 0, foot: 0 },
];
/**
 * The ways to divide the width. A side's share is in proportion to its number of servers plus `bias`, but at least
 * `least`, which is what its brief heading needs. With less, the heading shows only its count.
 */
const WIDTHS = [
  { bias: 4, least: 187, cost: 0 },
  { bias: 1, least: 187, cost: 10 },
  { bias: 1, least: 0, cost: 300 },
] as const;
/** The greatest horizontal and vertical distance between neighbouring servers. */
const MAX_PITCH = { x: 110, y: 130 };
/** The least height of a zigzag. In a flatter one, a link would cross the disc between its ends. */
const MIN_DROP = 26;

/** Places a side's servers in a zigzag that starts at the gap, and returns their slots clockwise. */
const zigzag = (
  count: number,
  room: Box,
  isLeft: boolean,
  startsLow: boolean,
): readonly ServerSlot[] => {
  const pitch = count > 1 ? Math.min(MAX_PITCH.x, widthOf(room) / (count - 1)) : 0;
  const drop = count > 1 ? Math.min(MAX_PITCH.y, Math.max(MIN_DROP, room.bottom - room.top)) : 0;
  // A zigzag that is too tall overflows at the bottom, so that it is rejected, rather than cover the heading.
  const top = Math.max(room.top, (room.top + room.bottom - drop) / 2);
  const slots = Array.from({ length: count }, (_, index) => {
    const isLow = (index % 2 === 0) === startsLow;
    const x = (room.left + room.right) / 2 + (isLeft ? -1 : 1) * pitch * (index - (count - 1) / 2);
    return { isLow, point: { x, y: isLow ? top + drop : top } };
  });
  return [
    ...slots.filter(({ isLow }) => isLow === isLeft),
    ...slots.filter(({ isLow }) => isLow !== isLeft).reverse(),
  ].map(({ point }) => ({ point }));
};

const planSide = (
  count: number,
  area: Box,
  isLeft: boolean,
  { cards, metrics, startsLow }: { cards: CardRoom; metrics: NodeMetrics; startsLow: boolean },
): PartitionSideLayout => {
  const { box } = metrics;
  const half = Math.max(box.right, quorumOutlineReach(metrics) + 2);
  const room = {
    left: area.left + half + (isLeft ? cards.flank : cards.gap),
    right: area.right - half - (isLeft ? cards.gap : cards.flank),
    top: area.top + headingHeight(false) - box.top,
    bottom: area.bottom - cards.foot - box.bottom,
  };
  const heading = reserveHeading(area, false, false);
  return { area, heading, slots: zigzag(count, room, isLeft, startsLow) };
};

/** Lists the ways to draw the sides next to each other on a low stage, with roles above the discs and rows below them. */
export const flatRingLayouts = (
  counts: PerSide<number>,
  stage: Box,
): readonly PartitionLayoutCandidate[] =>
  DISCS.flatMap(([metrics, discCost]) =>
    WIDTHS.flatMap(({ bias, cost, least }) => {
      const share = (widthOf(stage) * (counts[0] + bias)) / (sum(counts) + 2 * bias);
      const margin = Math.min(least, widthOf(stage) / 2);
      const cut = stage.left + clamp(share, margin, widthOf(stage) - margin);
      const areas: PerSide<Box> = [
        { ...stage, right: cut - GAP_BETWEEN_SIDES / 2 },
        { ...stage, left: cut + GAP_BETWEEN_SIDES / 2 },
      ];
      return CARD_ROOMS.flatMap((cards) =>
        [false, true].map((startsLow) => ({
          metrics,
          cost: discCost + cost,
          build: () =>
            mapBothSides(areas, (area, side) =>
              planSide(counts[side], area, side === 0, { cards, metrics, startsLow }),
            ),
        })),
      );
    }),
  );
