import type { Run } from '../../sim/run/run.ts';
import { type LectureItemQuestion, useCourseContext } from '../course/context.ts';
import { useSession } from '../store.ts';
import { shownSlide, useSlideIndex } from './slides.ts';
import { isRunAsSavedInItem } from './span.ts';

/**
 * The status of a lecture item's question. It is `open` until the run moves on, `pending` until the run reaches its
 * result, and then `marked`.
 */
export type QuestionStatus = 'open' | 'pending' | 'marked';

/**
 * Returns the status of a lecture item's question. Undefined once the lecturer has changed the setup or the actions,
 * since the answer may then be different.
 */
export const itemQuestionStatus = (run: Run | null): QuestionStatus | undefined => {
  const { span } = useCourseContext.getState();
  if (!run || !span?.question || !shownSlide() || !isRunAsSavedInItem(run.scenario, span))
    return undefined;
  const { eventCount, interventions, nowMicros } = run;
  const { atMicros, resultMicros } = span.question;
  if (nowMicros < atMicros) return undefined;
  // The experiment's first requested action can have the same time as the question, so also check that it has not been
  // taken.
  if (
    nowMicros === atMicros &&
    (interventions[span.actionCount]?.index ?? eventCount) >= eventCount
  )
    return 'open';
  const hasTakenTurns = interventions.length >= span.actionCount + (span.turns?.length ?? 0);
  return nowMicros >= resultMicros && hasTakenTurns ? 'marked' : 'pending';
};

/** Returns the question of a lecture's item while it is open. */
export const itemQuestionAt = (run: Run | null): LectureItemQuestion | undefined =>
  itemQuestionStatus(run) === 'open' ? useCourseContext.getState().span?.question : undefined;

/** Returns the question of the lecture item on screen, at any position of its run. */
export const useItemQuestion = (): LectureItemQuestion | undefined => {
  const isOnSlide = useSlideIndex() !== null;
  const question = useCourseContext(({ span }) => span?.question);
  return isOnSlide && shownSlide() ? question : undefined;
};

/** Returns `itemQuestionAt` for the open run as a React hook. */
export const useShownItemQuestion = (): LectureItemQuestion | undefined => {
  const question = useItemQuestion();
  return useSession(({ run }) => question && itemQuestionAt(run));
};
