import { shownLectureItemSpan } from '../lecture/span.ts';
import { storyPositionOf } from './story-state.ts';
import { useQuestionPredicate } from './use-is-question-open.ts';

/**
 * How long before a question the page already hides conclusions. Stops this close to a question usually set up the
 * situation that it asks about.
 */
const SET_UP_MICROS = 200_000;

/** Returns whether a question is open or imminent, in which case the page hides availability labels. */
export const useIsNearQuestion = (): boolean =>
  useQuestionPredicate((run) => {
    const position = storyPositionOf(run);
    if (position === null || position.isOver) return false;
    const endMicros = shownLectureItemSpan(run.scenario)?.end?.atMicros ?? run.scenario.untilMicros;
    return position.stops.some(
      ({ ask, atMicros }) =>
        ask !== null &&
        atMicros >= run.nowMicros &&
        atMicros <= Math.min(run.nowMicros + SET_UP_MICROS, Math.max(run.nowMicros, endMicros)),
    );
  });
