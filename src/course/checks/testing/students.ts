import type { Exercise, ExerciseField } from '../../exercises/exercise.ts';
import { createRandom, type Random, upTo } from '../../exercises/generator.ts';
import { exerciseKindOf } from '../../exercises/library.ts';
import { VERSION_3 } from '../blueprints.ts';
import { drawMarkedExercises } from '../draw-exercises.ts';
import { markPaper } from '../marks.ts';
import { isPass } from '../pass-mark.ts';
import type { ExerciseQuestion } from '../questions.ts';

/** Independent draws of one kind of question. Two of them can be the same instance, as on two real papers. */
type Sample = readonly ExerciseQuestion[];

interface Situation {
  readonly field: ExerciseField;
  readonly index: number;
  readonly exercise: Exercise;
  readonly sample: Sample;
  /** The questions of this kind on the student's earlier papers, whose answers were revealed. */
  readonly seen: Sample;
  readonly random: Random;
}

type Student = (situation: Situation) => string;

/** The number of papers that a simulated student may try. */
const ATTEMPTS = 6;

/** Draws questions of one kind as a check does. */
export const drawSample = async (kind: string, size: number, seed: number): Promise<Sample> => {
  const random = createRandom(`sample ${kind}`, seed);
  const sample: ExerciseQuestion[] = [];
  while (sample.length < size)
    sample.push(...(await drawMarkedExercises(exerciseKindOf(kind), 1, random, VERSION_3)));
  return sample;
};

/** Carries an answer over to another instance: the same text if it is offered, or else the same position. */
const reuse = (known: ExerciseField | undefined, { options }: ExerciseField): string => {
  if (known === undefined) return '';
  if (options.length === 0 || options.includes(known.answer)) return known.answer;
  return options[known.options.indexOf(known.answer)] ?? '';
};

/** A typed guess is the answer to another instance, so it always has a plausible size. */
const guess: Student = ({ field, index, random, sample }) =>
  field.options.length > 0
    ? random.pick(field.options)
    : reuse(random.pick(sample).exercise.fields[index], field);

const repeatLast: Student = (situation) =>
  reuse(situation.seen.at(-1)?.exercise.fields[situation.index], situation.field) ||
  guess(situation);

const wordingOf = ({ label }: ExerciseField): string => label.replace(/\d+/g, '');

/** Uses the fields with the same wording if the sample has enough, or else those in the same position. */
const commonest: Student = ({ field, index, sample }) => {
  const wording = wordingOf(field);
  const alike = sample.flatMap(({ exercise: { fields } }) =>
    fields.filter((each, position) => position === index && wordingOf(each) === wording),
  );
  const known = alike.length >= 5 ? alike : sample.map(({ exercise }) => exercise.fields[index]);
  const counts = new Map<string, number>();
  for (const answer of known.map((each) => reuse(each, field)))
    counts.set(answer, (counts.get(answer) ?? 0) + 1);
  return [...counts].reduce((best, each) => (each[1] > best[1] ? each : best))[0];
};

const factsOf = ({ prompt, tables }: Exercise): string => JSON.stringify([prompt, tables]);

/** Adds a perfect memory for every revealed answer to a strategy. */
const remembering =
  (otherwise: Student): Student =>
  (situation) =>
    situation.seen
      .filter(({ exercise }) => factsOf(exercise) === factsOf(situation.exercise))
      .flatMap(({ exercise }) => exercise.fields)
      .find(({ label }) => label === situation.field.label)?.answer ?? otherwise(situation);

/** Students who have learnt nothing about the subject. */
export const ignorantStudents: Readonly<Record<string, Student>> = {
  guesses: guess,
  remembers: remembering(repeatLast),
  'gives the commonest answers': commonest,
  'remembers, or gives the commonest answers': remembering(commonest),
};

/** Knows the subject, but gets one answer in ten wrong. */
export const carelessStudent: Student = ({ field, random }) =>
  random.integer(1, 10) === 1 ? '' : field.answer;

/** Returns the fraction of students who pass within six attempts at a paper with one question from each sample. */
export const passRate = (samples: readonly Sample[], student: Student, trials: number): number => {
  const random = createRandom('students', 1);
  const passes = upTo(trials).filter(() => {
    const drawn = samples.map((sample) => ({ sample, questions: random.shuffle(sample) }));
    return upTo(ATTEMPTS).some((attempt) => {
      const answered = drawn.flatMap(({ questions, sample }) => {
        const [question, seen] = [questions[attempt - 1], questions.slice(0, attempt - 1)];
        if (question === undefined) return [];
        const { exercise } = question;
        const responses = exercise.fields.map((field, index) =>
          student({ field, index, exercise, sample, seen, random }),
        );
        return { question, responses };
      });
      const responses = answered.map((each) => [each.question.id, each.responses]);
      const questions = answered.map(({ question }) => question);
      return isPass(markPaper(questions, Object.fromEntries(responses)).score);
    });
  });
  return passes.length / trials;
};
