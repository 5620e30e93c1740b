import { type Ruler, suggestCell } from '../../narration/moments.ts';
import { readClock } from '../../runtime/clock.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';

/** The handle rests until the eye has found the band, and then takes the same time for any distance. */
const REST_MILLIS = 700;
const TRAVEL_MILLIS = 900;
const FRAME_MILLIS = 16;

/** A handle that is on its way to a notch. */
export interface Glide {
  readonly toIndex: number;
  readonly cancel: () => void;
}

/** Returns the notch that a gliding handle has reached. It depends on the time alone, so dropped frames do not slow it. */
export const glideIndexAt = (fromIndex: number, toIndex: number, elapsedMillis: number): number => {
  const share = Math.min(1, Math.max(0, elapsedMillis - REST_MILLIS) / TRAVEL_MILLIS);
  return fromIndex + Math.trunc(share * (toIndex - fromIndex));
};

/** Takes a ruler's handle to the middle of its worst other cell. Returns null if there is none. */
export const startGlide = (
  ruler: Ruler,
  onPass: (index: number) => void,
  onArrive: (index: number) => void,
): Glide | null => {
  const cell = suggestCell(ruler);
  if (cell === null) return null;
  const toIndex = cell.firstIndex + Math.floor((cell.notches.length - 1) / 2);
  const startMillis = readClock();
  const step = (lastIndex: number): void => {
    const index = prefersReducedMotion()
      ? toIndex
      : glideIndexAt(ruler.ownIndex, toIndex, readClock() - startMillis);
    if (index === toIndex) {
      onArrive(index);
      return;
    }
    timer = setTimeout(() => step(index), FRAME_MILLIS);
    if (index !== lastIndex) onPass(index);
  };
  let timer = setTimeout(() => step(ruler.ownIndex), FRAME_MILLIS);
  return { toIndex, cancel: () => clearTimeout(timer) };
};
