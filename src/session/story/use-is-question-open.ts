import type { Run } from '../../sim/run/run.ts';
import type { Prediction } from '../../sim/scenario/scenario.ts';
import {
  itemQuestionStatus,
  useItemQuestion,
  useShownItemQuestion,
} from '../lecture/item-question.ts';
import { useSlideIndex } from '../lecture/slides.ts';
import { shownLectureItemSpan } from '../lecture/span.ts';
import { usePageLayout } from '../page/layout.ts';
import { useSession } from '../store.ts';
import { questionWithFeedbackAt, visibleQuestionsAt } from './predictions.ts';
import { storyPositionOf } from './story-state.ts';

/**
 * A hook that returns true if a pair or a lecture item is asking a question. Outside a pair, it also returns true if
 * `testStory` passes for the open run.
 */
export const useQuestionPredicate = (testStory: (run: Run) => boolean): boolean => {
  const question = useShownItemQuestion();
  return useSession(({ companion, run }) => {
    if (companion) return companion.isAsking();
    return Boolean(question) || (run !== null && testStory(run));
  });
};

/** Returns whether a question is open, in which case the page hides conclusions that would answer it. */
export const useIsQuestionOpen = (): boolean =>
  useQuestionPredicate((run) => {
    const position = storyPositionOf(run);
    return position !== null && visibleQuestionsAt(position, {}).asked !== null;
  });

/**
 * Returns the question that a class has just moved past, or null. A question that was answered on this device is not
 * returned, because it gets feedback instead.
 */
export const useQuestionWithFeedback = (): Prediction | null => {
  const question = useItemQuestion();
  const isPresenting = usePageLayout((layout) => layout.isPresenting);
  const isInClass = useSlideIndex() !== null || isPresenting;
  return useSession(({ answers, run }) => {
    if (question)
      return (itemQuestionStatus(run) ?? 'open') === 'open' ? null : (question.ask ?? null);
    const position = run && isInClass ? storyPositionOf(run) : null;
    const ask =
      run &&
      position &&
      questionWithFeedbackAt(position, shownLectureItemSpan(run.scenario)?.start.atMicros);
    return ask && answers[ask.question] === undefined ? ask : null;
  });
};

/**
 * Returns true if the run has reached the result that answers the previous question. Only then is the correct option
 * marked.
 */
export const useIsQuestionResolved = (): boolean =>
  useSession(({ run }) => {
    const position = run && storyPositionOf(run);
    return position ? position.isAtStop || position.isOver : itemQuestionStatus(run) === 'marked';
  });

/** Returns whether a question, feedback on an answer or the story's score is shown. */
export const useShowsQuestions = (): boolean => {
  const question = useShownItemQuestion();
  const marked = useQuestionWithFeedback();
  return useSession(({ run, answers }) => {
    if (question?.ask || marked) return true;
    const position = run === null ? null : storyPositionOf(run);
    if (position === null) return false;
    const { asked, shown, all } = visibleQuestionsAt(position, answers);
    return asked !== null || shown !== null || all.length > 0;
  });
};

/** Returns whether the open story or the lecture's item has questions. */
export const useHasQuestions = (): boolean => {
  const isAsked = useItemQuestion()?.ask !== undefined;
  return (
    useSession(
      ({ run }) => run?.scenario.captions?.some(({ ask }) => ask !== undefined) === true,
    ) || isAsked
  );
};
