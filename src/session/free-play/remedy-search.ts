import { episodeOfLastActionAt, type InterruptibleTask } from '../../narration/index.ts';
import type { Run } from '../../sim/run/run.ts';
import { runInTimeSlices, type TimeSlicedTask } from '../moments/slices.ts';
import type { MainButtonSuggestion } from './rank-suggestions.ts';
import { findRemedy } from './remedy.ts';

const SEARCHING: MainButtonSuggestion = { kind: 'wait', isForRemedy: true };

/**
 * Searches, between frames, for the remedy of one ending at a time. A remedy is a change of setup that removes what
 * went wrong.
 */
interface RemedySearch {
  /**
   * Returns the main button's suggestion for a run's ending: the remedy, `wait` while the search is running, or null if
   * there is no remedy.
   */
  readonly offerAt: (run: Run) => MainButtonSuggestion | null;
  readonly cancel: () => void;
}

/** Creates a search, which calls `onDone` when it has an answer. */
export const createRemedySearch = (onDone: () => void): RemedySearch => {
  let searched: ReturnType<typeof episodeOfLastActionAt> = null;
  let suggestion: MainButtonSuggestion | null = null;
  let task: TimeSlicedTask | undefined;

  function* search(steps: ReturnType<typeof findRemedy>): InterruptibleTask<void> {
    const step = yield* steps;
    suggestion = step && { kind: 'step', step };
    onDone();
  }

  return {
    offerAt(run) {
      if (episodeOfLastActionAt(run) === searched) return suggestion;
      task?.cancel();
      [searched, suggestion] = [episodeOfLastActionAt(run), SEARCHING];
      task = runInTimeSlices(search(findRemedy(run)));
      return suggestion;
    },
    cancel() {
      task?.cancel();
      if (suggestion === SEARCHING) searched = null;
    },
  };
};
