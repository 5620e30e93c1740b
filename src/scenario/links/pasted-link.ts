import { normalizeLink } from './link-text.ts';

const HASH_START = /(?:#|%(?:25)*23)(?:\/|%(?:25)*2f)\w/i;

/** Whether a word is the rest of a link that was wrapped. A text box has turned the line break into a space. */
const continuesLink = (line: string, word: string, isLast: boolean): boolean => {
  if (/[)>"”»]\W*$/.test(line) || !/^[\w%/?&=.,:-]/.test(word)) return false;
  if (/[-=&%_]$/.test(line) || /[/?&=_]\w|[a-z][A-Z]|-\d|^-\w/.test(word)) return true;
  // Mail programs wrap lines at about these lengths.
  const isFullLine = line.length >= 60 && line.length <= 80;
  const isProse = /^\p{Lu}?\p{Ll}*\W*$/u.test(word);
  return isProse ? isFullLine && isLast && /\w$/.test(line) : isFullLine || isLast;
};

/** Returns the hash of a link to any copy of Quorate, also in a sentence or in embed code, or null if a text has none. */
export const findPastedLink = (text: string): string | null => {
  const link = /<iframe src="([^"]*)"/.exec(text)?.[1] ?? text;
  if (!HASH_START.test(link)) return null;
  // A search has spaces of its own.
  if (/#\/library\S*[?&]q=/.test(link)) return normalizeLink(link);
  const all = link.trim().split(/\s[\s>]*/);
  const words = all.slice(all.findIndex((word) => HASH_START.test(word)));
  // Pieces of one width are a link that was wrapped in a narrow column.
  if (all.length > 2 && all.slice(0, -1).every(({ length }) => length === all[0]?.length))
    return normalizeLink(words.join(''));
  const end = words.findIndex(
    (word, index) =>
      index > 0 && !continuesLink(words[index - 1] ?? '', word, index === words.length - 1),
  );
  return normalizeLink((end < 0 ? words : words.slice(0, end)).join(''));
};
