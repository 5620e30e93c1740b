import { type Micros, milliseconds } from '../../sim/data/time.ts';
import { MAX_STEP_ANIMATION_MILLIS, stepAnimationPosition } from '../playback/glide.ts';

/** The longest real time for which the consequence of a choice plays. */
const MAX_MILLIS = 7_000;
const DELAY_MICROS = milliseconds(12);

/**
 * Creates a clock that animates from each of these virtual times to the next, so that a long wait does not hurry the
 * events around it. The returned function takes a frame's duration, and returns the virtual time to show, or null after
 * the last.
 */
export const createRolePlayClock = (
  timesMicros: readonly Micros[],
): ((frameMillis: number) => number | null) => {
  const stops = [...new Set(timesMicros)].sort((one, other) => one - other);
  const speed = Math.max(1, ((stops.length - 1) * MAX_STEP_ANIMATION_MILLIS) / MAX_MILLIS);
  let elapsedMillis = 0;
  return (frameMillis) => {
    const [fromMicros = 0, toMicros] = stops;
    if (toMicros === undefined) return null;
    elapsedMillis += speed * frameMillis;
    const micros = stepAnimationPosition(
      { fromMicros, toMicros, delayMicros: DELAY_MICROS },
      elapsedMillis,
    );
    if (micros >= toMicros) {
      stops.shift();
      elapsedMillis = 0;
    }
    return micros;
  };
};
