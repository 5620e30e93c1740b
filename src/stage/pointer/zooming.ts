import { clamp } from '../../sim/data/arithmetic.ts';
import { distance, interpolate, type Point } from '../layout/geometry.ts';

/** The midpoint of two fingers and their distance in pixels. */
export interface Pinch {
  readonly middle: Point;
  readonly span: number;
}

/** The least distance between two fingers that is used. A smaller one would zoom erratically. */
const MIN_SPAN_PIXELS = 20;

/** Returns the pinch formed by two pointers. */
export const pinchOf = (one: Point, other: Point): Pinch => ({
  middle: interpolate(one, other, 0.5),
  span: Math.max(MIN_SPAN_PIXELS, distance(one, other)),
});

/** Pixels per unit for each `WheelEvent.deltaMode`: pixels, lines and pages. */
const MODE_PIXELS = [1, 16, 400] as const;
const PIXELS_PER_DOUBLING = 240;
/** Caps the zoom from one event of a coarse wheel. */
const GREATEST_STEP_PIXELS = 120;
/** The multiplier for a trackpad pinch, which arrives as a wheel event with Ctrl and much smaller deltas. */
const PINCH_PIXELS = 4;

/** Returns the zoom factor for a wheel event, above 1 to zoom in. */
export const wheelZoomFactor = ({
  deltaY,
  deltaMode,
  ctrlKey,
}: Pick<WheelEvent, 'deltaY' | 'deltaMode' | 'ctrlKey'>): number => {
  const pixels = deltaY * (MODE_PIXELS[deltaMode] ?? 1) * (ctrlKey ? PINCH_PIXELS : 1);
  const step = clamp(pixels, -GREATEST_STEP_PIXELS, GREATEST_STEP_PIXELS);
  return 2 ** (-step / PIXELS_PER_DOUBLING);
};

/** Returns whether an event's target is a node, message, link or button, rather than the stage's background. */
export const isInteractiveTarget = (target: EventTarget): boolean =>
  target instanceof Element &&
  target.closest('[data-node], [data-message], [data-crowd], [data-link], [role="button"]') !==
    null;
