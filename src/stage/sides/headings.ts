import { textWidth } from '../labels/text-fit.ts';
import { QUORUM_COUNT_LINE_SIZE } from '../layout/count-lines.ts';
import { type Box, boxesOverlap, isBoxInside, moveBox } from '../layout/geometry.ts';
import type { ZoneLabel } from '../partitions/zone-labels.ts';
import type { SideStatus } from '../stage-view.ts';
import { WIDE_STAGE_MIN_WIDTH, widthOf } from './areas.ts';

/** The room for the heading of one side of a partition: a line for its status, and lines for its quorums' counts. */
export interface SideHeadingBox {
  readonly status: Box;
  readonly counts: readonly [reserved: Box, ...spare: Box[]];
}

const INSET = { x: 12, y: 5 };
export const STATUS_HEIGHT = 22;
/** The widest that a two-line heading is reserved, so that a wider side has room for a client beside it. */
const MAX_WIDTH = 400;
/** On a wide side, a one-line heading leaves this width free at its right end for a client's card. */
const CORNER_WIDTH = 150;
const MIN_SPARE_WIDTH = 200;
/** The fraction of a one-line heading's width that the status gets. The count gets the rest. */
const STATUS_SHARE = 0.44;
const STATUS_TYPES = [18, 15] as const;

/** Returns the height that a heading takes from a side. */
export const headingHeight = (isOneLine: boolean): number =>
  INSET.y + STATUS_HEIGHT + (isOneLine ? 0 : QUORUM_COUNT_LINE_SIZE.height);

/** Reserves a heading at the top or the foot of a side. */
export const reserveHeading = (
  area: Box,
  isAtFoot: boolean,
  isOneLine: boolean,
): SideHeadingBox => {
  const top = isAtFoot ? area.bottom - headingHeight(isOneLine) : area.top + INSET.y;
  const bottom = top + STATUS_HEIGHT;
  const [left, end] = [area.left + INSET.x, area.right - INSET.x];
  const corner = widthOf(area) >= WIDE_STAGE_MIN_WIDTH ? CORNER_WIDTH : 0;
  const right = isOneLine ? left + STATUS_SHARE * (end - left) : Math.min(end, left + MAX_WIDTH);
  const count = isOneLine
    ? { left: right, right: end - corner, top: bottom - QUORUM_COUNT_LINE_SIZE.height, bottom }
    : { left, right, top: bottom, bottom: bottom + QUORUM_COUNT_LINE_SIZE.height };
  return { status: { left, right, top, bottom }, counts: [count] };
};

/** Widens a heading and adds a line for a second quorum on its inner side, as far as the nodes leave room. */
export const extendHeading = (
  heading: SideHeadingBox,
  area: Box,
  taken: readonly Box[],
): SideHeadingBox => {
  const widen = (box: Box, others: readonly Box[]): Box => {
    const rest = { ...box, left: box.right, right: area.right - INSET.x };
    const ends = others
      .filter((other) => boxesOverlap(other, rest))
      .map(({ left }) => left - INSET.x);
    return { ...box, right: Math.max(box.right, Math.min(rest.right, ...ends)) };
  };
  const count = widen(heading.counts[0], taken);
  const status = widen(heading.status, [...taken, count]);
  const isAtFoot = status.top > area.top + INSET.y;
  const top = isAtFoot ? status.top - QUORUM_COUNT_LINE_SIZE.height : count.bottom;
  const line = moveBox(count, { x: 0, y: top - count.top });
  const blocking = taken.filter((box) => boxesOverlap(box, line));
  const spare =
    count.left > status.left
      ? { ...line, left: Math.max(line.left, ...blocking.map(({ right }) => right)) }
      : { ...line, right: Math.min(line.right, ...blocking.map(({ left }) => left)) };
  const fits = widthOf(spare) >= MIN_SPARE_WIDTH && isBoxInside(spare, area);
  return { status, counts: fits ? [count, spare] : [count] };
};

/** Writes each side's status in its heading, in the largest type that suits both. */
export const labelSideHeadings = (
  headings: readonly SideHeadingBox[],
  sideStatuses: readonly SideStatus[],
): readonly ZoneLabel[] => {
  const fitsAt =
    (size: number) =>
    ({ status }: SideHeadingBox, side: number): boolean =>
      textWidth(sideStatuses[side]?.sentence ?? '', size) <= widthOf(status);
  const [large, small] = STATUS_TYPES;
  const type = headings.every(fitsAt(large)) ? large : small;
  return headings.map((heading, side) => {
    const { brief = '', count = '', sentence = '' } = sideStatuses[side] ?? {};
    const { status } = heading;
    const fitsBrief = textWidth(brief, type) <= widthOf(status) + INSET.x;
    const text = fitsAt(type)(heading, side) ? sentence : fitsBrief ? brief : count;
    const box = { ...status, right: status.left + textWidth(text, type) };
    return { type, sentence, box, lines: [text], isRightAligned: false };
  });
};
