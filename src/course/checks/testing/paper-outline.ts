import { hashOf } from '../../../sim/run/fingerprint.ts';
import type { Paper } from '../paper.ts';
import type { PaperQuestion } from '../questions.ts';

/** Responses are stored by position and by an option's text, so only the prose of a question is left out. */
const contentOf = (question: PaperQuestion): unknown =>
  question.kind === 'choice'
    ? question.options.map(({ isCorrect, text }) => [text, isCorrect])
    : [
        question.exercise.prompt.match(/\d+/g),
        question.exercise.tables.map(({ rows }) => rows),
        question.exercise.fields.map(({ answer, options }) => [answer, options]),
      ];

/** Lists a paper's questions by ID, each with a checksum of its facts, options and answers. */
export const outlinePaper = ({ explain, questions, unmarked }: Paper): string =>
  [
    ...[...questions, ...(unmarked ? [unmarked] : [])].map(
      (question) => `${question.id}:${hashOf(JSON.stringify(contentOf(question))).slice(0, 6)}`,
    ),
    ...(explain ? [`explain:${hashOf(explain.question).slice(0, 6)}`] : []),
  ].join(' ');
