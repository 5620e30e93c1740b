import { distance } from 'fastest-levenshtein';
import { excerpt } from '../text/characters.ts';

export { excerpt };

/** Reduces a name to its letters and digits in lower case, so that `Pre-Vote` equals `preVote`. */
export const foldName = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

const withoutPrefix = (name: string): string => name.slice(name.indexOf('/') + 1);

/** Finds the name that was typed, ignoring case, punctuation and a missing `protocol/` prefix. */
export const findName = <Name extends string>(
  typed: string,
  names: readonly Name[],
): Name | undefined => {
  const folded = foldName(typed);
  return (
    names.find((name) => name === typed) ??
    names.find((name) => folded !== '' && foldName(name) === folded) ??
    names.find((name) => folded !== '' && foldName(withoutPrefix(name)) === folded)
  );
};

const sortedLetters = (text: string): string => [...text].sort().join('');

/** Returns the name that `typed` most likely misspells, if any is close enough. */
export const closestName = (typed: string, names: readonly string[]): string | undefined => {
  const folded = foldName(withoutPrefix(typed)).slice(0, 64);
  const allowed = Math.floor(folded.length / 3);
  const edits = (name: string): number => {
    const other = foldName(withoutPrefix(name));
    const count = distance(folded, other);
    if (count === 2 && sortedLetters(folded) === sortedLetters(other)) return 1;
    return folded.length > 4 && other.includes(folded) ? Math.min(count, allowed) : count;
  };
  return names.filter((name) => edits(name) <= allowed).sort((a, b) => edits(a) - edits(b))[0];
};

/** Reports an unknown name and suggests the closest one, or else lists the `choices`. */
export const unknownName = (
  noun: string,
  typed: string,
  choices: readonly string[],
  synonyms: readonly string[] = [],
): string => {
  const closest = closestName(typed, [...choices, ...synonyms]);
  const list = choices.length === 0 ? 'There are none.' : `Use one of: ${choices.join(', ')}.`;
  return `Unknown ${noun} ${excerpt(typed)}. ${closest === undefined ? list : `Did you mean "${closest}"?`}`;
};
