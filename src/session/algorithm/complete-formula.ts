import type { Blank, CharacterSpan } from '../../sim/changes/blank.ts';

/** A name, and the characters of the formula that it would replace. */
export interface FormulaCompletion extends CharacterSpan {
  readonly name: string;
  readonly description: string;
}

const MAX_COMPLETIONS = 4;

const WORDS = Object.entries({
  and: 'both conditions hold',
  or: 'at least one condition holds',
  not: 'the condition does not hold',
  true: 'always',
  false: 'never',
  min: 'the smaller of two: min(a, b)',
  max: 'the larger of two: max(a, b)',
  floor: 'rounds down: floor(a / 2)',
  ceil: 'rounds up: ceil(a / 2)',
  if: 'chooses: if a then b else c',
}).map(([name, description]) => ({ name, description }));

/**
 * Lists the names that complete the text before the caret. A name may have several words. If a name has been typed in
 * full, the list is empty.
 */
export const completeFormula = (
  { variables }: Pick<Blank, 'variables'>,
  text: string,
  caret: number,
): readonly FormulaCompletion[] => {
  if (/\w/.test(text.charAt(caret)) || text.charAt(caret - 1) === ' ') return [];
  const known = [...variables, ...WORDS];
  for (const { index: start } of text.slice(0, caret).matchAll(/(?<![\w.])[a-z]/gi)) {
    const typed = text.slice(start, caret);
    const matches = known.filter(({ name }) => name.toLowerCase().startsWith(typed.toLowerCase()));
    if (matches.some(({ name }) => name === typed && name.length > 1)) return [];
    if (matches.length > 0)
      return matches
        .toSorted((one, other) => Number(other.name === typed) - Number(one.name === typed))
        .slice(0, MAX_COMPLETIONS)
        .map(({ description, name }) => ({ name, description, start, end: caret }));
  }
  return [];
};

/**
 * Replaces a range of a formula with a name. Returns the new text and the range to select: the `i` of a name that
 * contains `[i]`, or else an empty range after the name.
 */
export const insertNameInFormula = (
  text: string,
  { end, start }: CharacterSpan,
  name: string,
): CharacterSpan & { readonly text: string } => {
  const before = text.slice(0, start).replace(/\w$/, '$& ');
  const index = name.indexOf('[i]');
  const caret = before.length + (index < 0 ? name.length : index + 1);
  return {
    text: before + name + text.slice(end).replace(/^\w/, ' $&'),
    start: caret,
    end: index < 0 ? caret : caret + 1,
  };
};
