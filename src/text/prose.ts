/** A value that a user wrote, with its key. The key of a proposal is empty. */
interface Write {
  readonly key: string;
  readonly value: string;
}

/** A part of a sentence: the author's words, or a user's value, which no code may change or translate. */
export interface ProseSegment {
  readonly text: string;
  /** Its index in the sentence. */
  readonly start: number;
  readonly isValue: boolean;
}

const WORD_CHARACTER = /[\p{L}\p{N}_]/u;

const isInsideWord = (text: string, index: number): boolean =>
  WORD_CHARACTER.test(text.charAt(index - 1)) && WORD_CHARACTER.test(text.charAt(index));

/** Without its key, such a value cannot be told from the words, numbers and punctuation around it. */
const LOOKS_LIKE_PROSE = /^(?:[aAI]|no|[Yy]our(?: (?:write|read|request))?|[\d\p{P}\s]*)$/u;

/**
 * Separates the values in a protocol's sentence from its words. Protocols return plain strings, so this is the one
 * place that finds where a value ends. A value that follows its key, as in `x=Dr. No`, includes the key.
 */
export const segmentsOf = (text: string, writes: readonly Write[]): readonly ProseSegment[] => {
  const forms = writes
    .filter(({ value }) => text.includes(value))
    .flatMap(({ key, value }) => [
      ...(key === '' ? [] : [`${key}=${value}`]),
      ...(LOOKS_LIKE_PROSE.test(value) ? [] : [value]),
    ]);
  const found: ProseSegment[] = [];
  for (const form of new Set(forms))
    for (let start = text.indexOf(form); start >= 0; start = text.indexOf(form, start + 1))
      if (!isInsideWord(text, start) && !isInsideWord(text, start + form.length))
        found.push({ text: form, start, isValue: true });
  const segments: ProseSegment[] = [];
  let start = 0;
  for (const value of found.sort((a, b) => a.start - b.start || b.text.length - a.text.length)) {
    if (value.start < start) continue;
    segments.push({ text: text.slice(start, value.start), start, isValue: false }, value);
    start = value.start + value.text.length;
  }
  return [...segments, { text: text.slice(start), start, isValue: false }].filter(
    (each) => each.text !== '',
  );
};

/** Splits a text after each full stop or question mark of its author's. */
export const sentencesOf = (text: string, writes: readonly Write[]): readonly string[] => {
  const ends = segmentsOf(text, writes).flatMap((segment) =>
    segment.isValue
      ? []
      : [...segment.text.matchAll(/[.?] /g)].map(({ index }) => segment.start + index + 1),
  );
  return [-1, ...ends].map((end, index) => text.slice(end + 1, ends[index]));
};

/** Changes the author's words in a text, and none of its values. */
export const reword = (
  text: string,
  writes: readonly Write[],
  change: (words: string) => string,
): string =>
  segmentsOf(text, writes)
    .map((segment) => (segment.isValue ? segment.text : change(segment.text)))
    .join('');

/** Returns a text up to the first of its author's words or marks that match a pattern. */
export const textBefore = (text: string, writes: readonly Write[], pattern: RegExp): string => {
  const last = segmentsOf(text, writes).find((each) => !each.isValue && pattern.test(each.text));
  return last ? text.slice(0, last.start + last.text.search(pattern)) : text;
};
