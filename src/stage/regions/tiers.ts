import type { NodeId } from '../../sim/data/identifiers.ts';
import { CHIP_TRAY_HEIGHT, ROW_NOTE_HEIGHT } from '../chips/chip-geometry.ts';
import {
  type CardSize,
  type ClientPlacement,
  cardHeightWithTag,
  cardSizeOf,
  clientPlacement,
} from '../layout/client-placement.ts';
import type { Box } from '../layout/geometry.ts';
import { MIN_NODE_GAP, type NodeMetrics } from '../layout/node-metrics.ts';
import { ROLE_LINE_METRICS } from '../layout/row-slots.ts';
import { heightOf } from '../sides/areas.ts';
import { quorumOutlineReach, SIDE_PADDING } from '../sides/slots.ts';
import type { RegionGroup } from './region-groups.ts';

/** The sizes of the servers and clients' cards inside the regions' boxes. */
export interface RegionContentSizes {
  readonly metrics: NodeMetrics;
  readonly card: CardSize;
  /**
   * True if clients' cards go above or below the servers' rows, which takes height, instead of beside them, which takes
   * width.
   */
  readonly isStacked: boolean;
}

/** The left (-1) or right (1) half of the stage. It is 0 for a box across the top, and for a server at the very top. */
export type LeftOrRight = -1 | 0 | 1;

/** A server's height and its half of the stage. Its distance from the middle is chosen later. */
interface Level {
  readonly id: NodeId;
  readonly flank: LeftOrRight;
  readonly y: number;
}

/** The vertical extent of one region's box, with the heights of its servers and the positions of its clients' cards. */
export interface RegionHeightBand {
  readonly group: RegionGroup;
  readonly flank: LeftOrRight;
  readonly top: number;
  readonly bottom: number;
  /** The region's servers, in clockwise order. */
  readonly levels: readonly Level[];
  readonly cards: readonly (readonly [NodeId, ClientPlacement])[];
}

/** The least gap between two boxes. */
export const BOX_GAP = 12;
/** The height of the line for a region's name. */
export const REGION_NAME_HEIGHT = 27;

/** How far a row and its role reach below the centre of their disc. */
const ROW_DEPTH = CHIP_TRAY_HEIGHT / 2 + ROLE_LINE_METRICS.height;
const MAX_PITCH = 136;
/**
 * The fraction of a box's spare height that goes above its servers, by the box's position. These values keep the ring
 * of servers round.
 */
const SPARE_ABOVE = { top: 0.4, middle: 0.5, bottom: 0.7 };

/** Measures the heights of a box's contents. The box across the top has two servers or cards at each level. */
const measure = (
  group: RegionGroup,
  flank: LeftOrRight,
  { card, isStacked, metrics }: RegionContentSizes,
) => {
  const perLevel = flank === 0 ? 2 : 1;
  const levels = Math.ceil(group.servers.length / perLevel);
  const cardPitch = cardHeightWithTag(card.form) + (card.form === 'strip' ? MIN_NODE_GAP : 1);
  const cards = Math.ceil(group.clients.length / perLevel) * cardPitch;
  const rowHeight = CHIP_TRAY_HEIGHT / 2 + (metrics.detail === 'full' ? ROW_NOTE_HEIGHT : 0);
  // A lone server at the top has its row on the right, which leaves the left to the name and a card.
  const sharesFlank = group.servers.length >= perLevel;
  const above = Math.max(
    quorumOutlineReach(metrics),
    rowHeight + (sharesFlank ? REGION_NAME_HEIGHT : 0),
  );
  const below = Math.max(quorumOutlineReach(metrics), ROW_DEPTH + SIDE_PADDING / 2);
  const stacked = isStacked && sharesFlank ? cards : 0;
  const pitch = rowHeight + below + SIDE_PADDING / 2;
  const servers = levels === 0 ? 0 : above + (levels - 1) * pitch + below + stacked;
  const height = Math.max(servers, REGION_NAME_HEIGHT + cards);
  // A box with more levels gets more of the spare height (`growth`), since the links within a region gain most from it.
  return {
    above,
    below,
    cardPitch,
    cards,
    height,
    levels,
    stacked,
    growth: Math.max(1, 3 * levels - 2),
  };
};

const fillTier = (
  group: RegionGroup,
  flank: LeftOrRight,
  { top, bottom }: Pick<Box, 'top' | 'bottom'>,
  area: Box,
  contents: RegionContentSizes,
): RegionHeightBand => {
  const { above, below, cardPitch, cards, levels, stacked } = measure(group, flank, contents);
  const [isTop, isBottom] = [top < area.top + 1, bottom > area.bottom - 1];
  const position = isTop === isBottom ? 'middle' : isTop ? 'top' : 'bottom';
  // Cards beside the rows go at the end of the box where the ring is narrowest. Stacked cards leave that end to the
  // servers.
  const hasCardsAtFoot = stacked > 0 ? position === 'top' : position === 'bottom' && levels > 1;
  const room = bottom - top - above - below - stacked;
  const pitch = Math.min(room / Math.max(1, levels - 1), Math.max(MAX_PITCH, room / (levels + 1)));
  const spare = room - pitch * (levels - 1);
  const firstY = top + above + (hasCardsAtFoot ? 0 : stacked) + SPARE_ABOVE[position] * spare;
  // Move small cards down a little, or the button on their corner would touch the region's name.
  const drop =
    contents.card.form === 'full'
      ? 0
      : Math.min(
          SIDE_PADDING,
          stacked > 0 ? SPARE_ABOVE[position] * spare : bottom - top - REGION_NAME_HEIGHT - cards,
        );
  const cardsTop = hasCardsAtFoot ? bottom - cards : top + REGION_NAME_HEIGHT + drop;
  const { width, height } = cardSizeOf(contents.card);
  return {
    group,
    flank,
    top,
    bottom,
    levels: group.servers.map((id, index, { length }): Level => {
      if (flank !== 0)
        return { id, flank, y: firstY + pitch * (flank > 0 ? index : length - 1 - index) };
      const offset = index - (length - 1) / 2;
      const y = firstY + pitch * Math.floor(Math.abs(offset));
      return { id, y, flank: offset === 0 ? 0 : offset < 0 ? -1 : 1 };
    }),
    cards: group.clients.map((id, index) => {
      const [isLeft, level] =
        flank === 0 ? [index % 2 === 0, Math.floor(index / 2)] : [flank < 0, index];
      const x = isLeft
        ? area.left + SIDE_PADDING + width / 2
        : area.right - SIDE_PADDING - width / 2;
      return [
        id,
        clientPlacement({ x, y: cardsTop + level * cardPitch + height / 2 }, contents.card),
      ];
    }),
  };
};

interface Need {
  readonly height: number;
  readonly growth: number;
}

/** Returns the spare height for each unit of growth, which is negative if the boxes do not fit. */
const spareOf = (needs: readonly Need[], height: number): number =>
  needs.reduce((rest, need) => rest - need.height - BOX_GAP, height + BOX_GAP) /
  needs.reduce((sum, { growth }) => sum + growth, 0);

/**
 * Divides the stage's height among the regions' boxes, which run up the left, across the top if their number is odd,
 * and down the right. Returns null if the contents are too tall.
 */
export const stackRegionBands = (
  groups: readonly RegionGroup[],
  area: Box,
  contents: RegionContentSizes,
): readonly RegionHeightBand[] | null => {
  const count = Math.floor(groups.length / 2);
  const [west, east] = [groups.slice(0, count).reverse(), groups.slice(-count)];
  const middle = groups.slice(count, -count);
  const middleNeeds = middle.map((group) => measure(group, 0, contents));
  const westNeeds = west.map((group) => measure(group, -1, contents));
  const eastNeeds = east.map((group) => measure(group, 1, contents));
  const spareWith = (needs: readonly Need[]): number =>
    spareOf([...middleNeeds, ...needs], heightOf(area));
  const level = westNeeds.map(({ growth, height }, index) => ({
    growth: Math.max(growth, eastNeeds[index]?.growth ?? 0),
    height: Math.max(height, eastNeeds[index]?.height ?? 0),
  }));
  // Give opposite boxes the same height if there is room for that.
  const [left, right] = spareWith(level) >= 0 ? [level, level] : [westNeeds, eastNeeds];
  const spare = Math.min(spareWith(left), spareWith(right));
  if (spare < 0) return null;
  const stack = (
    own: readonly RegionGroup[],
    flank: LeftOrRight,
    needs: readonly Need[],
    start: number,
    extra = spareOf(needs, area.bottom - start),
  ): RegionHeightBand[] => {
    const heights = needs.map(({ growth, height }) => height + growth * extra);
    return own.map((group, index) => {
      const top = heights.slice(0, index).reduce((y, height) => y + height + BOX_GAP, start);
      return fillTier(group, flank, { top, bottom: top + (heights[index] ?? 0) }, area, contents);
    });
  };
  const across = stack(middle, 0, middleNeeds, area.top, spare);
  const start = across[0] ? across[0].bottom + BOX_GAP : area.top;
  return [...stack(west, -1, left, start).reverse(), ...across, ...stack(east, 1, right, start)];
};
