import type { Run } from '../../sim/run/run.ts';
import { type ItemQuestion, useCourseContext } from '../course/context.ts';
import { useSession } from '../store.ts';
import { shownSlide, useSlideIndex } from './slides.ts';
import { isAsSaved } from './span.ts';

/** An item's question is open until the run moves, pending until its result, and then marked. */
export type QuestionStatus = 'open' | 'pending' | 'marked';

/** Returns the status of the question of a lecture's item. Another setup or action may have another answer, so it then has none. */
export const itemQuestionStatus = (run: Run | null): QuestionStatus | undefined => {
  const { span } = useCourseContext.getState();
  if (!run || !span?.question || !shownSlide() || !isAsSaved(run.scenario, span)) return undefined;
  const { eventCount, interventions, nowMicros } = run;
  const { atMicros, resultMicros } = span.question;
  if (nowMicros < atMicros) return undefined;
  // An experiment's first turn can share the question's instant.
  if (
    nowMicros === atMicros &&
    (interventions[span.actionCount]?.index ?? eventCount) >= eventCount
  )
    return 'open';
  const hasTakenTurns = interventions.length >= span.actionCount + (span.turns?.length ?? 0);
  return nowMicros >= resultMicros && hasTakenTurns ? 'marked' : 'pending';
};

/** Returns the question of a lecture's item while it is open. */
export const itemQuestionAt = (run: Run | null): ItemQuestion | undefined =>
  itemQuestionStatus(run) === 'open' ? useCourseContext.getState().span?.question : undefined;

/** Returns the question of a lecture's item, wherever its run is. */
export const useItemQuestion = (): ItemQuestion | undefined => {
  const isOnSlide = useSlideIndex() !== null;
  const question = useCourseContext(({ span }) => span?.question);
  return isOnSlide && shownSlide() ? question : undefined;
};

/** Follows `itemQuestionAt` in a component. */
export const useShownItemQuestion = (): ItemQuestion | undefined => {
  const question = useItemQuestion();
  return useSession(({ run }) => question && itemQuestionAt(run));
};
