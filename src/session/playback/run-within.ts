import type { InterruptibleTask } from '../../narration/index.ts';
import { readClock } from '../../runtime/clock.ts';

/**
 * Runs a generator until it ends or a budget of real time is spent, taking at least one step. Returns the last step's
 * result.
 */
export const runTaskWithinBudget = <Result>(
  steps: InterruptibleTask<Result>,
  budgetMillis: number,
): IteratorResult<void, Result> => {
  const deadline = readClock() + budgetMillis;
  let step = steps.next();
  while (!step.done && readClock() < deadline) step = steps.next();
  return step;
};
