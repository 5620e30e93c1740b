import { readExerciseAddress } from '../../../../course/built-in-address.ts';
import { CourseError } from '../../../../course/course.ts';
import type { Exercise } from '../../../../course/exercises/exercise.ts';
import {
  type ExerciseKind,
  exerciseKinds,
  findExerciseKind,
  generateExercise,
} from '../../../../course/exercises/library.ts';
import { proofAddresses } from '../../../../course/exercises/proof.ts';
import { unknownName } from '../../../../story/names.ts';

/** A generated exercise. `proofLinks` has, for each field, a link to the run that demonstrates its answer. */
export interface LoadedExercise {
  readonly kind: ExerciseKind;
  readonly seed: number;
  readonly exercise: Exercise;
  readonly proofLinks: readonly (string | undefined)[];
}

/** Loads the exercise that an address names. Throws a `CourseError`. */
export const loadExercise = async (hash: string): Promise<LoadedExercise> => {
  const address = readExerciseAddress(hash);
  const seed = address.seed ?? 1;
  const kind = findExerciseKind(address.kind);
  const exercise = await generateExercise(address.kind, seed);
  if (kind === undefined || exercise === null)
    throw new CourseError(
      unknownName(
        'exercise',
        address.kind,
        exerciseKinds.map(({ id }) => id),
      ),
    );
  return { kind, seed, exercise, proofLinks: await proofAddresses(exercise.fields) };
};
