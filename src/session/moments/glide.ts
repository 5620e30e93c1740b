import { type ActionMomentRuler, suggestWorstOtherCell } from '../../narration/moments.ts';
import { readClock } from '../../runtime/clock.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';

/**
 * How long the handle of a moved action waits before it starts to slide, so that the user can first find it. It then
 * takes `TRAVEL_MILLIS` for any distance.
 */
const REST_MILLIS = 700;
const TRAVEL_MILLIS = 900;
const FRAME_MILLIS = 16;

/** A handle that is sliding to a snap point (a candidate time for the action). */
export interface RulerHandleAnimation {
  readonly toIndex: number;
  readonly cancel: () => void;
}

/**
 * Returns the index of the snap point that a sliding handle has reached. It depends only on the elapsed time, so
 * dropped frames do not slow it.
 */
export const animatedSnapPointIndexAt = (
  fromIndex: number,
  toIndex: number,
  elapsedMillis: number,
): number => {
  const share = Math.min(1, Math.max(0, elapsedMillis - REST_MILLIS) / TRAVEL_MILLIS);
  return fromIndex + Math.trunc(share * (toIndex - fromIndex));
};

/**
 * Slides an action's handle to the middle of the range of times with the worst different result. Returns null if there
 * is no such range.
 */
export const startRulerHandleAnimation = (
  ruler: ActionMomentRuler,
  onPass: (index: number) => void,
  onArrive: (index: number) => void,
): RulerHandleAnimation | null => {
  const cell = suggestWorstOtherCell(ruler);
  if (cell === null) return null;
  const toIndex = cell.firstIndex + Math.floor((cell.snapPoints.length - 1) / 2);
  const startMillis = readClock();
  const step = (lastIndex: number): void => {
    const index = prefersReducedMotion()
      ? toIndex
      : animatedSnapPointIndexAt(ruler.ownIndex, toIndex, readClock() - startMillis);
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
