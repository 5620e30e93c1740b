import type { FormulaType } from '../../sim/changes/blank.ts';
import { FormulaError } from './formula-error.ts';
import type { Expression } from './parse.ts';
import {
  areEqual,
  compareValues,
  type FormulaValue,
  hasMember,
  isAssignable,
  membersOf,
  memberTypeOf,
  partTypesOf,
  wordsOf,
} from './values.ts';

/** Returns a variable's value. `index` is the `i` of one such as `log[i].term`. */
export type FormulaVariableReader = (name: string, index?: FormulaValue) => FormulaValue;

/** An expression whose type has been checked. */
export interface Term {
  readonly type: FormulaType;
  readonly evaluate: (read: FormulaVariableReader) => FormulaValue;
}

/** An operator's access to the type checker. */
export interface Checker {
  /** Finds an expression's type. `hint` decides between a word and a variable of the same name. */
  readonly infer: (expression: Expression, hint?: FormulaType) => Term;
  /** Requires a type. Where a number is expected, a set stands for its size. */
  readonly expect: (expression: Expression, type: FormulaType) => Term;
}

type Operator = (expression: Expression, checker: Checker, hint?: FormulaType) => Term;
type Pair<Item> = readonly [Item, Item];

/** The parser gives every infix operator two operands. */
const asPair = <Item>(items: readonly Item[]): Pair<Item> => items as Pair<Item>;

const soleOperand = (expression: Expression): Expression => {
  const [operand, extra] = expression.operands;
  if (operand && !extra) return operand;
  throw new FormulaError(expression, `"${expression.name}" takes one value.`);
};

const condition = (evaluate: (read: FormulaVariableReader) => boolean): Term => ({
  type: 'condition',
  evaluate,
});

/** Gives several operands one type. If they are to be ordered, sets are counted. */
const unify = (operands: readonly Expression[], { expect, infer }: Checker, isOrdered = false) => {
  const types = operands.map((operand) => infer(operand).type);
  const isCounted = types.some(memberTypeOf) && (isOrdered || types.includes('number'));
  const common =
    types.find((each) => wordsOf(each).length > 0) ??
    types.reduce((widest, each) => (isAssignable(widest, each) ? each : widest));
  const type = isCounted ? 'number' : common;
  return { type, terms: operands.map((operand) => expect(operand, type)) };
};

const logic =
  (method: 'every' | 'some'): Operator =>
  ({ operands }, { expect }) => {
    const terms = operands.map((operand) => expect(operand, 'condition'));
    return condition((read) => terms[method]((term) => term.evaluate(read)));
  };

const negation: Operator = (expression, { expect }) => {
  const { evaluate } = expect(soleOperand(expression), 'condition');
  return condition((read) => !evaluate(read));
};

const comparison =
  (
    holds: (a: FormulaValue, b: FormulaValue, type: FormulaType) => boolean,
    isOrdered = false,
  ): Operator =>
  (expression, checker) => {
    if (expression.operands.some(({ name }) => /^[=≠<>≤≥]$/.test(name)))
      throw new FormulaError(expression, 'Compare two values at a time, as in "a < b and b < c".');
    const { terms, type } = unify(expression.operands, checker, isOrdered);
    if (isOrdered && (type === 'condition' || wordsOf(type).length > 0))
      throw new FormulaError(expression, 'These have no order. Compare them with "=" or "≠".');
    const [a, b] = asPair(terms);
    return condition((read) => holds(a.evaluate(read), b.evaluate(read), type));
  };

const ordering = (holds: (order: number) => boolean): Operator =>
  comparison((a, b) => holds(compareValues(a, b)), true);

const membership =
  (isMember: boolean): Operator =>
  ({ operands }, { expect, infer }) => {
    const [left, right] = asPair(operands);
    const item = infer(left);
    // Python writes a list or a tuple here.
    const isList = right.name === '[' || (right.name === '(' && right.operands.length > 1);
    const set = expect(isList ? { ...right, name: '{' } : right, { setOf: item.type });
    return condition((read) => hasMember(set.evaluate(read), item.evaluate(read)) === isMember);
  };

/** Arithmetic on `none` gives `none`. */
const arithmetic =
  (compute: (...numbers: number[]) => number): Operator =>
  (expression, { expect }) => {
    const terms = expression.operands.map((operand) => expect(operand, 'number'));
    const evaluate = (read: FormulaVariableReader): FormulaValue => {
      const values = terms.map((term) => term.evaluate(read));
      if (values.includes(null)) return null;
      const result = compute(...values.map(Number));
      // Adding 0 turns −0 into 0.
      if (Number.isFinite(result)) return result + 0;
      throw new FormulaError(expression, values[1] === 0 ? 'divides by zero' : 'overflows');
    };
    return { type: 'number', evaluate };
  };

const unary =
  (compute: (value: number) => number): Operator =>
  (expression, checker) =>
    arithmetic(compute)({ ...expression, operands: [soleOperand(expression)] }, checker);

const extreme =
  (sign: 1 | -1): Operator =>
  (expression, checker) => {
    if (expression.operands.length < 2)
      throw new FormulaError(expression, `"${expression.name}" takes at least two values.`);
    const { terms, type } = unify(expression.operands, checker, true);
    const pick = (a: FormulaValue, b: FormulaValue): FormulaValue =>
      sign * compareValues(b, a) > 0 ? b : a;
    return { type, evaluate: (read) => terms.map((term) => term.evaluate(read)).reduce(pick) };
  };

const choice: Operator = ({ operands }, checker, hint) => {
  const test = checker.expect(asPair(operands)[0], 'condition');
  const branches = operands.slice(1);
  const type = hint ?? unify(branches, checker).type;
  const [a, b] = asPair(branches.map((branch) => checker.expect(branch, type)));
  return { type, evaluate: (read) => (test.evaluate(read) ? a : b).evaluate(read) };
};

const groupOrTuple: Operator = (expression, { infer }, hint) => {
  const { operands } = expression;
  if (operands.length === 1) return infer(soleOperand(expression), hint);
  const terms = operands.map((part, index) => infer(part, partTypesOf(hint ?? 'none')[index]));
  return {
    type: { tuple: terms.map(({ type }) => type) },
    evaluate: (read) => terms.map((term) => term.evaluate(read)),
  };
};

const set: Operator = ({ operands }, checker, hint = 'none') => {
  const type = memberTypeOf(hint) ?? unify(operands, checker).type;
  const terms = operands.map((operand) => checker.expect(operand, type));
  const evaluate = (read: FormulaVariableReader): FormulaValue =>
    terms
      .map((term) => term.evaluate(read))
      .filter((value, index, all) => !hasMember(all.slice(0, index), value));
  return { type: { setOf: type }, evaluate };
};

/** Returns the size of a set. */
export const sizeOf = ({ evaluate }: Term): Term => ({
  type: 'number',
  evaluate: (read) => membersOf(evaluate(read)).length,
});

/** The operators, brackets and functions, by their standard spelling. */
export const OPERATORS: ReadonlyMap<string, Operator> = new Map(
  Object.entries({
    and: logic('every'),
    or: logic('some'),
    not: negation,
    if: choice,
    '=': comparison(areEqual),
    '≠': comparison((a, b, type) => !areEqual(a, b, type)),
    '<': ordering((order) => order < 0),
    '≤': ordering((order) => order <= 0),
    '>': ordering((order) => order > 0),
    '≥': ordering((order) => order >= 0),
    '∈': membership(true),
    '∉': membership(false),
    '+': arithmetic((a, b) => a + b),
    '-': arithmetic((a, b?: number) => (b === undefined ? -a : a - b)),
    '*': arithmetic((a, b) => a * b),
    '/': arithmetic((a, b) => a / b),
    '//': arithmetic((a, b) => Math.floor(a / b)),
    '%': arithmetic((a, b) => a - b * Math.floor(a / b)),
    '(': groupOrTuple,
    '[': groupOrTuple,
    '{': set,
    '|': unary(Math.abs),
    '⌊': unary(Math.floor),
    '⌈': unary(Math.ceil),
    abs: unary(Math.abs),
    len: unary(Math.abs),
    floor: unary(Math.floor),
    ceil: unary(Math.ceil),
    min: extreme(-1),
    max: extreme(1),
  }),
);
