import type { Run } from '../../sim/run/run.ts';
import { type ItemQuestion, useCourseContext } from '../course/context.ts';
import type { Direction } from '../page/controls.ts';
import { usePageLayout } from '../page/layout.ts';
import { useSession } from '../store.ts';
import { isStory } from '../story/story-state.ts';
import { shownSlide } from './slides.ts';
import { runKeyOf } from './span.ts';

/** Returns the question of a lecture's item, if the run is at it and has the setup that it asks about. */
export const itemQuestionAt = (run: Run | null): ItemQuestion | undefined => {
  const { span } = useCourseContext.getState();
  if (!run || span?.question?.atMicros !== run.nowMicros || !shownSlide()) return undefined;
  const { eventCount, interventions, scenario } = run;
  // An experiment's first turn can share the question's instant.
  const isPast =
    !isStory(scenario) && (interventions[span.actionCount]?.index ?? eventCount) < eventCount;
  const saved = { ...scenario, script: scenario.script.slice(0, span.actionCount) };
  return !isPast && runKeyOf(saved) === span.runKey ? span.question : undefined;
};

/** Returns the question of a lecture's item, wherever its run is. */
export const useItemQuestion = (): ItemQuestion | undefined => {
  usePageLayout(({ isPresenting }) => isPresenting);
  const question = useCourseContext(({ span }) => span?.question);
  return question && shownSlide() && question;
};

/** Follows `itemQuestionAt` in a component. */
export const useShownItemQuestion = (): ItemQuestion | undefined => {
  const question = useItemQuestion();
  return useSession(({ run }) => question && itemQuestionAt(run));
};

/** Marks the right option, or takes the mark back. Returns false if there is nothing to do. */
export const stepAnswer = (direction: Direction, run: Run): boolean => {
  const question = itemQuestionAt(run);
  const { span } = useCourseContext.getState();
  const isMarked = direction === 'next';
  if (!span || !question?.ask || question.isMarked === isMarked) return false;
  useCourseContext.setState({ span: { ...span, question: { ...question, isMarked } } });
  return true;
};
