import { distance } from 'fastest-levenshtein';

/**
 * Returns how many edits a spelling correction may make to a word. A short word gets none, because it is often an
 * abbreviation in which one edit changes the topic, as in 2PC and 2PL.
 */
export const allowedEditDistance = ({ length }: string): number =>
  length < 5 ? 0 : length < 9 ? 1 : 2;

/** Lists a word with each pair of adjacent letters swapped, a common typo that costs two edits. */
const transpositions = (word: string): string[] =>
  Array.from(
    { length: word.length - 1 },
    (_, at) => word.slice(0, at) + word.charAt(at + 1) + word.charAt(at) + word.slice(at + 2),
  );

/** Returns a function that replaces a word by the closest and then most frequent of the given words, if one is close. */
export const createSpellingCorrector = (words: readonly string[]): ((word: string) => string) => {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  const vocabulary = [...counts].sort((a, b) => b[1] - a[1]).map(([word]) => word);
  return (word) => {
    if (word.length < 4) return word;
    const [closest] = vocabulary
      .filter((each) => each[0] === word[0] && distance(each, word) <= allowedEditDistance(each))
      .sort((a, b) => distance(a, word) - distance(b, word));
    return transpositions(word).find((each) => counts.has(each)) ?? closest ?? word;
  };
};
