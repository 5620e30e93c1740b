import { TOO_MANY_TICKS } from '../limit-errors.ts';
import { MACHINE_LIMITS } from '../limits.ts';

const budget = { ticks: 0, line: 0 };

const endless = (): Error => Object.assign(new Error(TOO_MANY_TICKS), { line: budget.line });

/** Counts the author's loops and calls, so that an endless loop stops at the same line on every computer. */
export const tick = (line: number): void => {
  if (--budget.ticks > 0) return;
  if (budget.ticks === 0) budget.line = line;
  throw endless();
};

/** Runs the author's code on a fresh budget. Catching the error does not lift the limit. */
export const withBudget = <Result>(work: () => Result): Result => {
  budget.ticks = MACHINE_LIMITS.stepTicks;
  const result = work();
  if (budget.ticks <= 0) throw endless();
  return result;
};
