import type { IndexedTerm } from '../../../protocols/catalogue-entry.ts';
import { normalisePhrase } from './normalise.ts';

/** A part of a text, with its glossary entry if it is a term. */
export interface TextSegment {
  readonly start: number;
  readonly text: string;
  readonly entry: IndexedTerm | null;
}

type TermIndex = ReadonlyMap<string, IndexedTerm>;

const MAX_WORDS = 4;
/** A hyphenated compound is one word, so that `commit` is not found in `pre-commit`. */
const WORD = /[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)*%?/gu;

/** Indexes entries by name and synonym. The earlier of two entries with the same name wins. */
export const indexGlossaryTerms = (entries: readonly IndexedTerm[]): TermIndex =>
  new Map(
    entries
      .toReversed()
      .flatMap((entry) =>
        [entry.term, ...entry.synonyms].map((name) => [normalisePhrase(name), entry]),
      ),
  );

const longestTerm = (text: string, words: readonly RegExpExecArray[], terms: TermIndex) => {
  const start = words[0]?.index ?? 0;
  for (const last of words.toReversed()) {
    const phrase = text.slice(start, last.index + last[0].length);
    const entry = terms.get(normalisePhrase(phrase));
    if (entry !== undefined && !/[.,:;!?()='’]/.test(phrase)) return { start, text: phrase, entry };
  }
  return null;
};

/** Splits a text at the first occurrence of each term. Joined, the segments are the original text. */
export const splitAtGlossaryTerms = (text: string, terms: TermIndex): readonly TextSegment[] => {
  const words = [...text.matchAll(WORD)];
  const segments: TextSegment[] = [];
  let end = 0;
  for (const [index, word] of words.entries()) {
    const match =
      word.index < end ? null : longestTerm(text, words.slice(index, index + MAX_WORDS), terms);
    if (match === null) continue;
    const isRepeat = segments.some(({ entry }) => entry === match.entry);
    segments.push(
      { start: end, text: text.slice(end, match.start), entry: null },
      isRepeat ? { ...match, entry: null } : match,
    );
    end = match.start + match.text.length;
  }
  return [...segments, { start: end, text: text.slice(end), entry: null }];
};
