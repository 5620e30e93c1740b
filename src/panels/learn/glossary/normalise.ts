/**
 * Replacements that map plurals and UK spellings to one form. The results are only compared, so they need not be real
 * words.
 */
const FOLDS: readonly (readonly [RegExp, string])[] = [
  [/['’]s$/, ''],
  [/(?<=..)ies$/, 'y'],
  [/(?<=sh|ch|ss)es$/, ''],
  [/(?<=..[^s])s$/, ''],
  [/(?<=...)is(?=e|ing|at|ab)/, 'iz'],
  [/(?<=...)our/, 'or'],
  [/ell(?=ing|ed)/, 'el'],
  [/dgement/, 'dgment'],
  [/tre$/, 'ter'],
];

/** Splits text into words, dropping punctuation. */
export const splitWords = (text: string): string[] =>
  text.match(/[\p{L}\p{N}]+(?:['’]s\b)?/gu) ?? [];

/** Returns a form of a word that ignores case, plurals and US or UK spelling. */
export const normaliseWord = (word: string): string =>
  FOLDS.reduce(
    (form, [pattern, replacement]) => form.replace(pattern, replacement),
    word.toLowerCase(),
  );

/** Normalises a phrase and joins its words, so that `Pre-Vote`, `pre vote` and `PreVote` are equal. */
export const normalisePhrase = (phrase: string): string =>
  splitWords(phrase).map(normaliseWord).join('');
