import {
  type Access,
  formatStep,
  isAccess,
  type Schedule,
  type ScheduleStep,
  transactionsOf,
} from '../../../../check/schedules/schedule.ts';
import type { AnswerProof, ExerciseTable } from '../../exercise.ts';
import type { Random } from '../../generator.ts';

/** The items of every generated schedule. Each starts at `INITIAL_VALUE`. */
export const ITEMS = ['x', 'y', 'z'] as const;

export const INITIAL_VALUE = 100;

/** A step that does not wait takes 43 ms, and an abort that it causes 20 ms more. */
const STEP_MILLIS = 100;

/** Returns a read or write of one item. */
export const accessOf = (kind: Access['kind'], transaction: number, key: string): Access => ({
  kind,
  transaction,
  key,
  lastKey: key,
});

/** Draws a read or a write by a transaction. */
export const drawAccess = (random: Random, transaction: number): Access =>
  accessOf(random.pick(['read', 'write']), transaction, random.pick(ITEMS));

/** Merges the steps of several transactions at random, keeping the order within each. */
export const interleave = (random: Random, programs: readonly Schedule[]): Schedule => {
  const remaining = programs.map((steps) => [...steps]);
  const turns = random.shuffle(remaining.flatMap((steps) => steps.map(() => steps)));
  return turns.flatMap((steps) => steps.shift() ?? []);
};

/** Whether a transaction takes the same step twice. */
export const hasRepeatedStep = (schedule: Schedule): boolean =>
  new Set(schedule.map(formatStep)).size < schedule.length;

/** Formats a step with the value that it writes, if it has one: `w1(x=5)`. */
const formatWithValue = (step: ScheduleStep): string =>
  isAccess(step) && step.value !== undefined
    ? `w${step.transaction}(${step.key}=${step.value})`
    : formatStep(step);

/** Returns a table with a numbered row for each step and a column for each transaction. */
export const stepTable = (schedule: Schedule): ExerciseTable => {
  const transactions = transactionsOf(schedule);
  return {
    caption: 'The steps, in the order in which they arrive',
    rows: [
      ['Step', ...transactions.map((each) => `T${each}`)],
      ...schedule.map((step, index) => [
        `${index + 1}`,
        ...transactions.map((each) => (each === step.transaction ? formatWithValue(step) : '')),
      ]),
    ],
  };
};

const actionOf = (step: ScheduleStep): string => {
  if (!isAccess(step)) return step.kind;
  return step.kind === 'read'
    ? `read ${step.key}`
    : `write ${step.key}=${step.value ?? step.transaction}`;
};

/** Returns a run of these steps under a method of `concurrency-control`. It stops after the last step. */
export const playedUnder = (method: string, schedule: Schedule): AnswerProof => {
  const count = Math.max(...transactionsOf(schedule));
  const clients = Array.from(
    { length: count },
    (_, index) =>
      `c${index + 1} prefers n1, c${index + 1} at ${((index + 0.5) / count).toFixed(2)} 0.08`,
  );
  return {
    atMillis: STEP_MILLIS * (schedule.length + 1) - 1,
    story: `on concurrency-control
      with textbook, no-retries, method ${method}, ${clients.join(', ')}
      with disk n2 {"values": ["x=${INITIAL_VALUE}", "z=${INITIAL_VALUE}"]}
      ${schedule.map((step, index) => `${STEP_MILLIS * (index + 1)} ms c${step.transaction} ${actionOf(step)}`).join('\n')}`,
  };
};

/** Returns the steps that start transactions in this order, and so give them their timestamps. */
export const beginsOf = (order: readonly number[]): Schedule =>
  order.map((transaction) => ({ kind: 'begin', transaction }));
