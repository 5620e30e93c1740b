import type { Prediction } from '../../sim/scenario/scenario.ts';
import { NO_PREDICTION, type StoryAnswers } from './answers.ts';
import type { StoryPosition } from './story-state.ts';

/** A question and the index of the chosen option, or null. */
export interface AnsweredQuestion {
  readonly ask: Prediction;
  readonly chosen: number | null;
  /**
   * The option that counts for the score, which is fixed when the outcome is shown. Null if the user had not answered
   * by then, and absent before then.
   */
  readonly prediction?: number | null;
}

/** The questions to display at a story position. */
export interface VisibleQuestions {
  /** The question at this stop. */
  readonly asked: AnsweredQuestion | null;
  /** The previous stop's question, whose outcome is now shown. */
  readonly shown: AnsweredQuestion | null;
  /** At the end of the story, all its questions. */
  readonly all: readonly AnsweredQuestion[];
}

/** Returns the questions to display at a story position. */
export const visibleQuestionsAt = (
  { stops, index, isAtStop, isOver }: StoryPosition,
  answers: StoryAnswers,
  predictions: StoryAnswers = {},
): VisibleQuestions => {
  const predicted = (place: number): AnsweredQuestion | null => {
    const ask = stops[place]?.ask ?? null;
    if (ask === null) return null;
    const locked = predictions[ask.question];
    return {
      ask,
      chosen: answers[ask.question] ?? null,
      ...(locked !== undefined && { prediction: locked === NO_PREDICTION ? null : locked }),
    };
  };
  const before = predicted(index - 1);
  // Omit questions that the user did not answer.
  const shown = before?.chosen === null ? null : before;
  if (isOver) {
    const all = stops.flatMap((_, place) => predicted(place) ?? []);
    return { asked: null, shown: predicted(stops.length - 1) ?? (isAtStop ? shown : null), all };
  }
  return {
    asked: isAtStop ? predicted(index) : null,
    shown,
    all: [],
  };
};

/**
 * Returns the question that a class has just moved past, which is shown in place of the toolbar from that press until
 * the end of the next stop. A question before `startMicros` is ignored, because the slide never asked it.
 */
export const questionWithFeedbackAt = (
  { index, isAtStop, stops }: StoryPosition,
  startMicros = 0,
): Prediction | null => {
  const stop = stops[isAtStop ? index - 1 : index];
  return stop && stop.atMicros >= startMicros ? stop.ask : null;
};
