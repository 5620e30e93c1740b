import type { Formula } from './formula.ts';
import { FormulaError } from './formula-error.ts';
import type { FormulaVariableReader, Term } from './operators.ts';
import { formatValue } from './values.ts';

const formatTerm = ({ evaluate, type }: Term, read: FormulaVariableReader): string => {
  try {
    return formatValue(evaluate(read), type);
  } catch (error) {
    // An index can divide by zero in a branch that was not taken.
    if (error instanceof FormulaError) return 'none';
    throw error;
  }
};

/** Writes a formula with values in place of its variables: `2 ≥ 2`. */
export const substitute = ({ references, text }: Formula, read: FormulaVariableReader): string =>
  references.reduceRight(
    (result, each) => result.slice(0, each.start) + formatTerm(each, read) + result.slice(each.end),
    text,
  );

/** Lists the variables of some formulas: `term = 2, currentTerm = 2`. */
export const formatVariables = (
  formulas: readonly Formula[],
  read: FormulaVariableReader,
): string => {
  const equations = formulas.flatMap(({ references, text }) =>
    references.map((each) => `${text.slice(each.start, each.end)} = ${formatTerm(each, read)}`),
  );
  return [...new Set(equations)].join(', ');
};
