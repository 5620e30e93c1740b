import type { FormulaType } from '../../sim/changes/blank.ts';

/** A value in a formula. Null is `none`, and a list is a tuple or a set. */
export type FormulaValue = boolean | number | string | null | readonly FormulaValue[];

/** Returns the type of a set's members, or null for any other type. */
export const memberTypeOf = (type: FormulaType): FormulaType | null =>
  typeof type === 'object' && 'setOf' in type ? type.setOf : null;

/** Returns the types of a tuple's parts. Any other type has none. */
export const partTypesOf = (type: FormulaType): readonly FormulaType[] =>
  typeof type === 'object' && 'tuple' in type ? type.tuple : [];

/** Returns the words of a choice. Any other type has none. */
export const wordsOf = (type: FormulaType): readonly string[] =>
  typeof type === 'object' && 'words' in type ? type.words : [];

/** Returns whether a value of one type can stand where another is expected. */
export const isAssignable = (type: FormulaType, expected: FormulaType): boolean => {
  const member = memberTypeOf(expected);
  if (type === 'none')
    return expected !== 'condition' && member === null && wordsOf(expected).length === 0;
  if (typeof type === 'string' || 'words' in type) return type === expected;
  if ('setOf' in type) return member !== null && isAssignable(type.setOf, member);
  const parts = partTypesOf(expected);
  return (
    parts.length === type.tuple.length &&
    parts.every((part, index) => isAssignable(type.tuple[index] ?? 'none', part))
  );
};

/** Describes a type for an error message. */
export const formatType = (type: FormulaType): string => {
  if (typeof type === 'string') return type === 'none' ? type : `a ${type}`;
  if ('words' in type) return `one of ${type.words.join(', ')}`;
  if ('tuple' in type) return `(${type.tuple.map(formatType).join(', ')})`;
  return typeof type.setOf === 'string' && type.setOf !== 'none'
    ? `a set of ${type.setOf}s`
    : 'a set';
};

/** Formats a value as a formula would write it. */
export const formatValue = (value: FormulaValue, type: FormulaType): string => {
  if (value === null || typeof value !== 'object') return String(value ?? 'none');
  const member = memberTypeOf(type);
  const items = value.map((item) => formatValue(item, member ?? 'none')).join(', ');
  return member === null ? `(${items})` : `{${items}}`;
};

/** Pads the numbers in a text, so that n2 sorts before n10. */
const sortKey = (text: string): string =>
  `${text.replace(/\d+/g, (digits) => digits.padStart(16, '0'))} ${text}`;

/** Orders two values of one type. `none` is the lowest, and tuples are compared from the left. */
export const compareValues = (a: FormulaValue, b: FormulaValue): number => {
  if (a === b) return 0;
  if (a === null || b === null) return a === null ? -1 : 1;
  if (typeof a === 'object' && typeof b === 'object')
    return a.map((part, index) => compareValues(part, b[index] ?? null)).find(Boolean) ?? 0;
  if (typeof a === 'string' && typeof b === 'string') return sortKey(a) < sortKey(b) ? -1 : 1;
  return Number(a) - Number(b);
};

/** Returns the members of a set. */
export const membersOf = (set: FormulaValue): readonly FormulaValue[] =>
  Array.isArray(set) ? set : [];

/** Returns whether a set has a member. */
export const hasMember = (set: FormulaValue, value: FormulaValue): boolean =>
  membersOf(set).some((member) => compareValues(member, value) === 0);

const isSubset = (a: FormulaValue, b: FormulaValue): boolean =>
  membersOf(a).every((each) => hasMember(b, each));

/** Returns whether two values of a type are equal. */
export const areEqual = (a: FormulaValue, b: FormulaValue, type: FormulaType): boolean =>
  memberTypeOf(type) === null ? compareValues(a, b) === 0 : isSubset(a, b) && isSubset(b, a);
