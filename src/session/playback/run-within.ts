import type { Task } from '../../narration/index.ts';
import { readClock } from '../../runtime/clock.ts';

/** Takes a task's steps until it ends or a budget of real time is spent, and at least one. Returns the last. */
export const runWithin = <Result>(
  steps: Task<Result>,
  budgetMillis: number,
): IteratorResult<void, Result> => {
  const deadline = readClock() + budgetMillis;
  let step = steps.next();
  while (!step.done && readClock() < deadline) step = steps.next();
  return step;
};
