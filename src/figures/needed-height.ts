import type { Figure } from '../sim/protocol/figure.ts';
import { layoutFigure } from './layout.ts';

const STEP_PIXELS = 13;
const MIN_PIXELS = 195;
const MAX_PIXELS = 520;

/** A curve or a ring fits any height, but cannot be read in less. */
const MIN_DRAWING_PIXELS = 170;

/** Returns the least height, from `fromPixels` up, in which a whole figure has its usual type. */
export const neededHeight = (figure: Figure, width: number, fromPixels = 0): number => {
  const isDrawing = ['series', 'ring'].includes(figure.diagrams[0]?.kind ?? '');
  for (let height = Math.max(MIN_PIXELS, fromPixels); height < MAX_PIXELS; height += STEP_PIXELS) {
    const layout = layoutFigure(figure, { width, height });
    const isSqueezed = isDrawing && (layout.sections[0]?.height ?? 0) < MIN_DRAWING_PIXELS;
    if (layout.height <= height + 1 && !isSqueezed) return height;
  }
  return MAX_PIXELS;
};
