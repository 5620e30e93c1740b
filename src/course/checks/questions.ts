import { hashOf } from '../../sim/run/fingerprint.ts';
import type { AlgorithmPart, Chapter } from '../chapters/chapter.ts';
import { chapterAddress } from '../chapters/library.ts';
import type { QuestionPart } from '../chapters/question.ts';
import { type Exercise, markExercise, responseProblem } from '../exercises/exercise.ts';
import type { Random } from '../exercises/generator.ts';
import {
  type ExerciseKind,
  exerciseKinds,
  generateExercise,
  taskKinds,
} from '../exercises/library.ts';
import { hasBlank } from '../exercises/notation.ts';
import { ruleQuestions } from './rule-questions.ts';

/** A generated exercise in a paper. Its ID is `KIND?seed=N`. */
export interface ExerciseQuestion {
  readonly kind: 'exercise';
  readonly id: string;
  readonly source: ExerciseKind;
  readonly exercise: Exercise;
}

/** A multiple-choice question in a paper. Its ID is its rule's, or else `CHAPTER#HASH`. */
export interface ChoiceQuestion extends Omit<QuestionPart, 'kind'> {
  readonly kind: 'choice';
  readonly id: string;
  /** The address of the chapter, or of the section that the question comes from. */
  readonly textAddress: string;
  /** The rule that the question removes, whose counterexample shows the result. */
  readonly rule: string | null;
  /** The pseudocode whose line the question changes. */
  readonly listing: AlgorithmPart | undefined;
}

/** A question of a paper. Only papers of version 1 mark multiple-choice questions. */
export type PaperQuestion = ExerciseQuestion | ChoiceQuestion;

/** Loads a built-in chapter by its ID. */
export type ChapterLoader = (id: string) => Promise<Chapter>;

/** Generates one instance of an exercise. */
export const exerciseQuestion = async (
  source: ExerciseKind,
  seed: number,
): Promise<ExerciseQuestion | null> => {
  const exercise = await generateExercise(source.id, seed);
  return exercise && { kind: 'exercise', id: `${source.id}?seed=${seed}`, source, exercise };
};

/** Its question is answered in the simulator. Drawing it would also change the quiz of a stored seed. */
const SIMULATOR_SECTION = 'change-the-algorithm';

/**
 * Returns a chapter's questions of both kinds for use away from its text. Each starts with its section's title, which
 * says what it is about. Those that need one of the chapter's tables are left out.
 */
export const standaloneQuestions = ({ parts }: Chapter) =>
  parts.flatMap((part, index) => {
    if (!('question' in part) || /\b(the|same) table\b/i.test(part.question)) return [];
    const section = parts.slice(0, index).findLast((each) => each.kind === 'section');
    if (section?.anchor === SIMULATOR_SECTION) return [];
    const question = section ? `_(${section.title})_ ${part.question}` : part.question;
    const listing = /\bline\b|\bRule \d/.test(question)
      ? parts.slice(0, index).findLast((each) => each.kind === 'algorithm')
      : undefined;
    return { ...part, question, listing, anchor: section?.anchor ?? '' };
  });

/** Returns a unit's multiple-choice questions, from its chapter and on its rules, with shuffled options. */
export const choiceQuestions = (
  chapter: string,
  text: Chapter,
  random: Random,
): readonly ChoiceQuestion[] =>
  [
    ...standaloneQuestions(text)
      .filter((part) => part.kind === 'question')
      .map(({ anchor, listing, options, question }) => ({
        textAddress: `${chapterAddress(chapter)}?section=${anchor}`,
        id: `${chapter}#${hashOf(question).slice(0, 4)}`,
        rule: null,
        listing,
        question,
        options,
      })),
    ...(ruleQuestions[chapter] ?? []).map(({ rule, change, right, wrong }) => ({
      id: rule,
      textAddress: chapterAddress(chapter),
      rule,
      listing: undefined,
      question: `${change} What breaks?`,
      options: [right, ...wrong].map(([text, feedback], index) => ({
        text,
        feedback,
        isCorrect: index === 0,
      })),
    })),
  ].map((each) => ({ ...each, kind: 'choice', options: random.shuffle(each.options) }));

/** Finds a question by its ID. Returns null if it has been reworded or removed. */
export const findQuestion = async (
  id: string,
  loadChapter: ChapterLoader,
  random: Random,
): Promise<PaperQuestion | null> => {
  const [, kind, seed] = /^(.+)\?seed=(\d+)$/.exec(id) ?? [];
  const source = [...exerciseKinds, ...taskKinds].find((each) => each.id === kind);
  if (source !== undefined) return exerciseQuestion(source, Number(seed));
  const [chapter] =
    Object.entries(ruleQuestions).find(
      ([name, questions]) => id.startsWith(`${name}#`) || questions.some(({ rule }) => rule === id),
    ) ?? [];
  if (chapter === undefined) return null;
  const questions = choiceQuestions(chapter, await loadChapter(chapter), random);
  return questions.find((each) => each.id === id) ?? null;
};

/** Explains for each answer that a question asks for why it cannot be marked, or gives null if it can. */
export const problemsOf = (
  question: PaperQuestion,
  responses: readonly string[] = [],
): readonly (string | null)[] =>
  question.kind === 'exercise'
    ? question.exercise.fields.map((field, index) => responseProblem(field, responses[index]))
    : [responses[0] === undefined ? 'Choose an answer.' : null];

/** Marks a question from 0 to 1. */
export const markQuestion = (question: PaperQuestion, responses: readonly string[] = []): number =>
  question.kind === 'exercise'
    ? markExercise(question.exercise, responses)
    : Number(question.options.some(({ isCorrect, text }) => isCorrect && text === responses[0]));

/** Lists the answers to a question that cannot be marked, because they are blank, even in part, or unreadable. */
export const listOpenAnswers = (
  question: PaperQuestion,
  responses: readonly string[] = [],
): readonly { readonly index: number; readonly isBlank: boolean }[] =>
  problemsOf(question, responses).flatMap((problem, index) =>
    problem === null ? [] : { index, isBlank: hasBlank(responses[index]) },
  );
