import { type Box, moveBox, type Size } from './geometry.ts';

/** The least size of the line for one quorum's count. */
export const QUORUM_COUNT_LINE_SIZE: Size = { width: 270, height: 19 };

const INSET = { x: 18, y: 2 };
/** A stage that is narrower and taller than this gets a second line, for a second quorum. */
const UPRIGHT: Size = { width: 560, height: 440 };

/** Returns the boxes of the lines above an unpartitioned cluster that are reserved for its quorums' counts. */
export const quorumCountLinesOf = ({ width, height }: Size, overlay?: Box): readonly Box[] => {
  const isBeside = overlay !== undefined && overlay.left - INSET.x >= QUORUM_COUNT_LINE_SIZE.width;
  const top = isBeside ? INSET.y : (overlay?.bottom ?? INSET.y);
  const right = isBeside ? overlay.left : width - INSET.x;
  const line = { left: INSET.x, right, top, bottom: top + QUORUM_COUNT_LINE_SIZE.height };
  const hasTwo = isBeside || (width < UPRIGHT.width && height >= UPRIGHT.height);
  return hasTwo ? [line, moveBox(line, { x: 0, y: QUORUM_COUNT_LINE_SIZE.height })] : [line];
};
