import { type Box, type Size, totalOverlap } from '../layout/geometry.ts';

/** A corner of the stage. */
export type Corner = 'top right' | 'top left' | 'bottom right' | 'bottom left';

const CORNERS: readonly Corner[] = ['top right', 'top left', 'bottom right', 'bottom left'];

/** The number of buttons while zoomed in. */
const MAX_BUTTONS = 3;
/** The size of a button including its gap, and the margin to the stage's edge. */
const BUTTON_PIXELS = 32;
const EDGE_PIXELS = 12;

/** Returns the box that the zoom buttons cover in a corner. `scale` is CSS pixels per stage unit. */
export const zoomButtonsBox = (
  corner: Corner,
  { width, height }: Size,
  buttons: number = MAX_BUTTONS,
  scale = 1,
): Box => {
  const wide = (buttons * BUTTON_PIXELS + EDGE_PIXELS) / scale;
  const high = (BUTTON_PIXELS + EDGE_PIXELS) / scale;
  const left = corner.endsWith('left') ? 0 : width - wide;
  const top = corner.startsWith('top') ? 0 : height - high;
  return { left, top, right: left + wide, bottom: top + high };
};

/**
 * The fraction of a single button that may overlap obstacles. Some overlap is harmless, since nodes' boxes are larger
 * than their visible parts.
 */
const TOLERATED_SHARE = 0.2;

/** Returns the corner in which the zoom buttons cover the least, preferring the upper ones. */
export const emptiestCorner = (obstacles: readonly Box[], size: Size, scale = 1): Corner => {
  const covered = (corner: Corner, buttons: number): number => {
    const box = zoomButtonsBox(corner, size, buttons, scale);
    return totalOverlap(box, obstacles);
  };
  const single = zoomButtonsBox('top left', size, 1, scale);
  const tolerated = single.right * single.bottom * TOLERATED_SHARE;
  return (
    CORNERS.find((corner) => covered(corner, 1) <= tolerated) ??
    CORNERS.reduce((best, corner) =>
      covered(corner, MAX_BUTTONS) < covered(best, MAX_BUTTONS) ? corner : best,
    )
  );
};
