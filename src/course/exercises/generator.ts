import { draw, pick, randomInRange, shuffled, streamKey } from '../../sim/data/random.ts';
import type { Exercise, ExerciseField, ExerciseTable } from './exercise.ts';

/** A stream of seeded random choices. */
export interface Random {
  readonly integer: (minimum: number, maximum: number) => number;
  readonly pick: <Item>(items: readonly Item[]) => Item;
  readonly shuffle: <Item>(items: readonly Item[]) => Item[];
}

/**
 * Draws an exercise, or returns null to be called again because this one teaches nothing. `variant` is a
 * random number that stays the same across those calls, so that rare answers can be made as likely as others.
 */
export type Generator = (random: Random, variant: number) => Promise<Exercise | null>;

/** Creates the stream for one kind of exercise and one seed. */
export const createRandom = (kind: string, seed: number): Random => {
  const key = streamKey(seed, `exercise ${kind}`);
  let count = 0;
  const bits = (): number => draw(key, count++);
  return {
    integer: (minimum, maximum) => randomInRange(bits(), [minimum, maximum]),
    pick: (items) => pick(bits(), items),
    shuffle: (items) => shuffled(bits(), items),
  };
};

/** Returns the numbers from 1 to `count`. */
export const upTo = (count: number): number[] =>
  Array.from({ length: count }, (_, index) => index + 1);

/** Returns the names of the first `count` servers. */
export const serverNames = (count: number): string[] => upTo(count).map((number) => `n${number}`);

/** The options and answer of a yes-or-no question. */
export const yesOrNo = (isYes: boolean): Pick<ExerciseField, 'options' | 'answer'> => ({
  options: ['Yes', 'No'],
  answer: isYes ? 'Yes' : 'No',
});

/** The options and answer of a question that asks for numbers. */
export const numeric = (
  ...numbers: readonly number[]
): Pick<ExerciseField, 'options' | 'answer'> => ({
  options: [],
  answer: numbers.join(', '),
});

/** The options and answer of a question whose answer is the option at `index`. */
export const oneOf = (
  options: readonly string[],
  index: number,
): Pick<ExerciseField, 'options' | 'answer'> => ({ options, answer: options[index] ?? '' });

/** Creates a table from its headings and its rows. */
export const tableOf = (
  caption: string,
  headings: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): ExerciseTable => ({ caption, rows: [headings, ...rows.map((row) => row.map(String))] });

/** Draws `count` different numbers from a range, in random order. */
export const distinctIntegers = (
  random: Random,
  count: number,
  minimum: number,
  maximum: number,
): number[] =>
  random.shuffle(upTo(maximum - minimum + 1).map((number) => number + minimum - 1)).slice(0, count);

/** Returns the numbers in increasing order. */
export const ascending = (numbers: readonly number[]): number[] =>
  numbers.toSorted((a, b) => a - b);
