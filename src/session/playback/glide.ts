import { clamp } from '../../sim/data/arithmetic.ts';
import type { Micros } from '../../sim/data/time.ts';

/**
 * The real time that one message delay takes during a glide (the animation from one stop to the next). A whole glide
 * takes between `MIN_MILLIS` and `MAX_STEP_ANIMATION_MILLIS`.
 */
const MILLIS_PER_DELAY = 1_400;
const MIN_MILLIS = 400;
export const MAX_STEP_ANIMATION_MILLIS = 2_000;
/**
 * The number of message delays at each end of a long glide that are shown at normal pace. The middle is rushed through
 * in `MIDDLE_SHARE` of the glide's time.
 */
const DELAYS_AT_EACH_END = 1.2;
const MIDDLE_SHARE = 0.25;

/** The motion from one stop to the next. */
export interface StepAnimation {
  readonly fromMicros: number;
  readonly toMicros: Micros;
  /** The longest usual message delay. */
  readonly delayMicros: Micros;
}

/** Returns the virtual time to show after some real time of a glide. */
export const stepAnimationPosition = (
  { delayMicros, fromMicros, toMicros }: StepAnimation,
  elapsedMillis: number,
): number => {
  const spanMicros = toMicros - fromMicros;
  const share =
    elapsedMillis /
    clamp((spanMicros / delayMicros) * MILLIS_PER_DELAY, MIN_MILLIS, MAX_STEP_ANIMATION_MILLIS);
  if (share >= 1) return toMicros;
  const endShare = (1 - MIDDLE_SHARE) / 2;
  const steadyMicros = Math.min(spanMicros, (DELAYS_AT_EACH_END * delayMicros) / endShare);
  const skipped = clamp((share - endShare) / MIDDLE_SHARE, 0, 1);
  return fromMicros + share * steadyMicros + skipped * (spanMicros - steadyMicros);
};
