import type { RunQuestionSolution } from '../../../scenario/stories/run-question.ts';
import type { AnsweredQuestion } from '../../../session/story/predictions.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** Counts the correct predictions. */
export const countCorrectAnswers = (
  all: readonly AnsweredQuestion[],
  solutions: ReadonlyMap<string, RunQuestionSolution>,
): number =>
  all.filter(
    ({ ask, chosen, prediction = chosen }) =>
      prediction !== null && solutions.get(ask.question)?.option === prediction,
  ).length;

/** Formats a student's answers as a JSON file for the teacher. */
export const answersFile = (
  { protocol, title }: Scenario,
  link: string,
  all: readonly AnsweredQuestion[],
  solutions: ReadonlyMap<string, RunQuestionSolution>,
): string =>
  `${JSON.stringify(
    {
      format: 'quorate-answers',
      version: 1,
      protocol,
      title: title ?? null,
      link,
      right: countCorrectAnswers(all, solutions),
      asked: all.length,
      answers: all.map(({ ask, chosen, prediction = chosen }) => {
        const solution = solutions.get(ask.question);
        return {
          question: ask.question,
          predicted: prediction === null ? null : (ask.options[prediction]?.text ?? null),
          answer: solution?.answer ?? null,
          isRight: prediction !== null && solution?.option === prediction,
        };
      }),
    },
    null,
    2,
  )}\n`;
