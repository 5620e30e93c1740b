import { formatValue } from '../../sim/data/format-value.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';

/** Throws if an invariant has returned no answer, as one in braces without `return` does. */
export const checkInvariantResult = (name: string, result: unknown): void => {
  if (result !== undefined && typeof result !== 'function' && !Array.isArray(result)) return;
  throw new InvariantError(
    `The invariant "${name}" returned ${Array.isArray(result) ? 'a list' : formatValue(result)}. It must return true or false.`,
  );
};
