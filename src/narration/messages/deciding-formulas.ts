import { groupBy } from '../../check/replicas/difference.ts';
import { type DecidingStep, decidingStepsOf } from '../../sim/changes/deciding-step.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** Whether a formula only spells its result, as `ABORT(T)` does `abort`. */
const isLiteral = (formula: string, result: string): boolean =>
  formula.replace(/(?<=\w)\(\w\)$/, '').toLowerCase() === result.toLowerCase();

/** Returns the words that stand for a formula before "is", or null if it only spells its result. */
const nameFormula = (formula: string, withValues: string, result: string): string | null => {
  if (!isLiteral(withValues, result)) return withValues;
  if (isLiteral(formula, result)) return null;
  // With its value filled in, a lone variable would read `4 is 4`. A condition's name can be a clause.
  return result === 'true' || result === 'false' ? `“${formula}”` : formula;
};

/** Gives both results with their values: `2 ≥ 2 is true; the paper’s 2 > 2 is false.` */
export const formatDecidingStep = (decidingStep: DecidingStep): string => {
  const { formula, original, originalResult, originalWithValues, result, withValues } =
    decidingStep;
  const own = nameFormula(formula, withValues, result) ?? 'the result';
  const papers = nameFormula(original, originalWithValues, originalResult) ?? 'result';
  return `${own} is ${result}; the paper’s ${papers} is ${originalResult}.`;
};

/** Returns each changed formula's first deciding step among some events. */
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
