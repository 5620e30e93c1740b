import type { Box, Point } from '../layout/geometry.ts';
import { textWidth } from './text-fit.ts';

/** The height of a label's pill, in the stage's units. */
export const PILL_HEIGHT = 22;
const PILL_PADDING = 7;

/** Returns the box of a pill, with its width estimated for the stage's small bold type. */
export const pillBox = ({ x, y }: Point, text: string): Box => {
  const half = textWidth(text) / 2 + PILL_PADDING;
  return { left: x - half, right: x + half, top: y - PILL_HEIGHT / 2, bottom: y + PILL_HEIGHT / 2 };
};
