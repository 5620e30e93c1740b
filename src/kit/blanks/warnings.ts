import type { FormulaProblem } from '../../sim/changes/blank.ts';
import {
  type Formula,
  type FormulaSignature,
  findVariable,
  isCountable,
  withoutLength,
} from './formula.ts';
import type { Expression } from './parse.ts';

/* Programmers' idioms that are valid formulas with another meaning. Links store them, so they still run. */

const unwrap = (expression: Expression): Expression => {
  const [only, other] = expression.operands;
  return expression.name === '(' && only && !other ? unwrap(only) : expression;
};

/** Lists an expression and its parts, without entering those whose name matches `closed`. */
const partsOf = (expression: Expression, closed?: RegExp): readonly Expression[] => [
  expression,
  ...(closed?.test(expression.name)
    ? []
    : expression.operands.flatMap((each) => partsOf(each, closed))),
];

const countsServers = (expression: Expression, signature: FormulaSignature): boolean =>
  partsOf(expression).some(({ name }) => isCountable(signature, withoutLength(name)));

/** Finds an `n` that is compared with a number of servers, although it is an index or a ballot. */
const findMistakenSizes = (
  { root, text }: Formula,
  signature: FormulaSignature,
): readonly FormulaProblem[] =>
  partsOf(root)
    .filter((each) => /^[=≠<>≤≥]$/.test(each.name) && countsServers(each, signature))
    .flatMap((comparison) => partsOf(comparison, /\[i\]|^if$/))
    .filter(({ name }) => /^n$/i.test(name) && !isCountable(signature, name))
    .map(({ end, name, start }) => ({
      start,
      end,
      message: `Here "${text.slice(start, end)}" is ${findVariable(signature, name)?.description}. To count the servers, write "servers".`,
    }));

/** Finds `servers / 2 + 1`, which is a majority only where division rounds down. */
const findExactHalves = (
  { root }: Formula,
  signature: FormulaSignature,
): readonly FormulaProblem[] =>
  partsOf(root, /^(?:floor|⌊|\/\/)$/)
    .filter(({ name, operands }) => name === '+' && operands.some((each) => each.name === '1'))
    .flatMap(({ operands }) => operands.map(unwrap))
    .filter(
      (half) =>
        half.name === '/' && half.operands[1]?.name === '2' && countsServers(half, signature),
    )
    .map(({ end, start }) => ({
      start,
      end,
      message: '"/" is exact, so 5 / 2 + 1 is 3.5. To round down, write "//".',
    }));

/** Finds Python's `log[-1]`. */
const findNegativeIndexes = ({ root, text }: Formula): readonly FormulaProblem[] =>
  partsOf(root)
    .filter(
      ({ name, operands }) =>
        name.includes('[i]') &&
        operands
          .map(unwrap)
          .some(
            (index) =>
              index.name === '-' &&
              index.operands.length === 1 &&
              Number(index.operands[0]?.name) > 0,
          ),
    )
    .map(({ end, start }) => ({
      start,
      end,
      message: `"${text.slice(start, end)}" is always none, because an index does not count from the end. The last entry is at "last index".`,
    }));

/** Lists the first use of each misleading idiom in a formula. */
export const listWarnings = (
  formula: Formula,
  signature: FormulaSignature,
): readonly FormulaProblem[] =>
  [findMistakenSizes, findExactHalves, findNegativeIndexes].flatMap((find) =>
    find(formula, signature).slice(0, 1),
  );
