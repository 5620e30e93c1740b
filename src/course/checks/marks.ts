import { markQuestion, type PaperQuestion } from './questions.ts';

/** A student's responses to each question, by its ID. */
export type Responses = Readonly<Record<string, readonly string[]>>;

/** The marks of a paper. */
export interface PaperResult {
  /** From 0 to 1. */
  readonly score: number;
  /** The IDs of the questions that were not entirely right. */
  readonly mistakes: readonly string[];
}

/** Returns what a question is worth. An exercise shares its points among its answers. */
export const pointsOf = ({ kind }: PaperQuestion): number => (kind === 'exercise' ? 2 : 1);

/** Marks the responses to some questions. */
export const markPaper = (
  questions: readonly PaperQuestion[],
  responses: Responses,
): PaperResult => {
  const mark = (question: PaperQuestion): number => markQuestion(question, responses[question.id]);
  const earned = questions.reduce((sum, each) => sum + pointsOf(each) * mark(each), 0);
  const total = questions.reduce((sum, each) => sum + pointsOf(each), 0);
  return {
    score: Number((earned / total).toFixed(4)),
    mistakes: questions.filter((each) => mark(each) < 1).map(({ id }) => id),
  };
};
