import type { FormulaType } from '../../sim/changes/blank.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type FormulaValue, membersOf, partTypesOf } from './values.ts';

/** The type of a blank, and how its values correspond to those of the handler. */
export interface ResultType<Result> {
  readonly type: FormulaType;
  /** The lowest number allowed. Defaults to 0. */
  readonly minimum?: number;
  encode(result: Result): FormulaValue;
  decode(value: FormulaValue): Result;
}

const MAX_NUMBER = 1_000_000_000;

const plain = <Result extends FormulaValue>(type: FormulaType): ResultType<Result> => ({
  type,
  encode: (result) => result,
  decode: (value) => value as Result, // the formula's type has been checked
});

/** The common types of blanks. */
export const resultTypes = {
  condition: plain<boolean>('condition'),
  number: plain<number>('number'),
  positive: { ...plain<number>('number'), minimum: 1 },
  server: plain<NodeId | null>('server'),
  servers: plain<readonly NodeId[]>({ setOf: 'server' }),
  oneOf: <const Word extends string>(...words: readonly Word[]): ResultType<Word> =>
    plain({ words }),
};

/** Says what is needed in place of a value that is out of range, or returns null. */
export const checkRange = (value: FormulaValue, type: FormulaType, minimum = 0): string | null => {
  if (type !== 'number') {
    const types = partTypesOf(type);
    const problems = membersOf(value).map((part, index) =>
      checkRange(part, types[index] ?? 'none'),
    );
    return problems.find(Boolean) ?? null;
  }
  if (typeof value !== 'number' || value < minimum || value > MAX_NUMBER)
    return `a number from ${minimum} to one billion is needed`;
  return Number.isInteger(value) ? null : 'a whole number is needed. Round it with floor or ceil';
};
