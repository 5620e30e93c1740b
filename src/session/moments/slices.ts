import { type InterruptibleTask, runToCompletion } from '../../narration/index.ts';
import { runTaskWithinBudget } from '../playback/run-within.ts';

/**
 * The length of a slice, about one frame. The first slice is also delayed by this long, so that the user's input is
 * drawn first.
 */
const SLICE_MILLIS = 16;

/** A task that is under way. */
export interface TimeSlicedTask {
  /** Does the remaining work at once. */
  readonly finish: () => void;
  readonly cancel: () => void;
}

/** Runs a task in slices, between which the page takes input and draws. */
export const runInTimeSlices = (steps: InterruptibleTask<void>): TimeSlicedTask => {
  const runSlice = (): void => {
    if (!runTaskWithinBudget(steps, SLICE_MILLIS).done) timer = setTimeout(runSlice);
  };
  let timer = setTimeout(runSlice, SLICE_MILLIS);
  return { finish: () => runToCompletion(steps), cancel: () => clearTimeout(timer) };
};
