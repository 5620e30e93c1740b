import { InvariantError } from '../../sim/scenario/errors.ts';
import type { Random } from '../exercises/generator.ts';
import type { ExerciseKind } from '../exercises/library.ts';
import type { Blueprint } from './blueprints.ts';
import { isAssessable } from './difficulty.ts';
import { type ExerciseQuestion, exerciseQuestion } from './questions.ts';

/** Lower seeds are the course's practice exercises, whose answers the student has seen. */
const FIRST_SEED = 100;
const LAST_SEED = 99_999;
const MAX_DRAWS = 1_000;

const answersOf = ({ exercise }: ExerciseQuestion): string =>
  exercise.fields.map(({ answer }) => answer).join();

/** Draws suitable instances, no two of which have the same answers. */
export const drawExercises = async (
  kind: ExerciseKind,
  count: number,
  random: Random,
  isSuitable = isAssessable,
): Promise<readonly ExerciseQuestion[]> => {
  const drawn = new Map<string, ExerciseQuestion>();
  for (let draws = 0; draws < MAX_DRAWS; draws++) {
    const question = await exerciseQuestion(kind, random.integer(FIRST_SEED, LAST_SEED));
    if (question && isSuitable(kind.id, question.exercise))
      drawn.set(answersOf(question), question);
    if (drawn.size === count) return [...drawn.values()];
  }
  throw new InvariantError(`There are no ${count} different ${kind.id} exercises.`);
};

/** Draws instances for a paper of version 2 or later. */
export const drawMarkedExercises = async (
  kind: ExerciseKind,
  count: number,
  random: Random,
  { fieldsOf, isSuitable }: Blueprint,
): Promise<readonly ExerciseQuestion[]> =>
  (await drawExercises(kind, count, random, isSuitable)).map(({ exercise, ...question }) => ({
    ...question,
    exercise: { ...exercise, fields: fieldsOf(kind.id, exercise) },
  }));

/** Returns the address of an exercise to practise on. No paper draws its seed. */
export const practiceAddress = ({ id }: ExerciseKind, seed: number): string =>
  `#/exercise/${id}?seed=${seed % FIRST_SEED}`;
