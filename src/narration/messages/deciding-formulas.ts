import { groupBy } from '../../check/replicas/difference.ts';
import { type DecidingStep, decidingStepsOf } from '../../sim/changes/deciding-step.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** Whether a formula is only a literal spelling of its result, as `ABORT(T)` is of `abort`. */
const isLiteral = (formula: string, result: string): boolean =>
  formula.replace(/(?<=\w)\(\w\)$/, '').toLowerCase() === result.toLowerCase();

/** Returns the subject for a sentence of the form "… is <result>", or null if the formula is only a literal. */
const nameFormula = (formula: string, withValues: string, result: string): string | null => {
  if (!isLiteral(withValues, result)) return withValues;
  if (isLiteral(formula, result)) return null;
  // Use the formula without its values, since a lone variable would read `4 is 4`. A condition is quoted, because its
  // name can be a whole clause.
  return result === 'true' || result === 'false' ? `“${formula}”` : formula;
};

/**
 * Formats the results of the changed formula and the paper's, with their values filled in: `2 ≥ 2 is true; the paper’s
 * 2 > 2 is false.`
 */
export const formatDecidingStep = (decidingStep: DecidingStep): string => {
  const { formula, original, originalResult, originalWithValues, result, withValues } =
    decidingStep;
  const own = nameFormula(formula, withValues, result) ?? 'the result';
  const papers = nameFormula(original, originalWithValues, originalResult) ?? 'result';
  return `${own} is ${result}; the paper’s ${papers} is ${originalResult}.`;
};

/** For each changed formula, returns the first of these events in which it decides differently from the original. */
export const findFirstDecidingSteps = (
  records: readonly EventRecord[],
): readonly { readonly decidingStep: DecidingStep; readonly record: EventRecord }[] =>
  groupBy(
    records.flatMap((record) =>
      decidingStepsOf(record).map((decidingStep) => ({ decidingStep, record })),
    ),
    ({ decidingStep }) => decidingStep.blank,
  )
    .flatMap((alike) => alike.slice(0, 1))
    .sort((one, other) => one.record.index - other.record.index);
