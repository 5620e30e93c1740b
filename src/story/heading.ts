import type { Micros } from '../sim/data/time.ts';
import { isTimeNext, printTime, readTime } from './time-text.ts';
import { Reader, StorySyntaxError, tokenize } from './tokens.ts';

/** The first line of a story. */
export interface StoryHeading {
  readonly id: string | null;
  readonly title: string | null;
  readonly opensAtMicros: Micros | null;
  /** Null if a separate line gives the end. */
  readonly endsAtMicros: Micros | null;
}

const ID_AND_TITLE = /^([a-z0-9]+(?:-[a-z0-9]+)*):(?:\s+(.*))?$/s;

const EXAMPLE = '# my-story: My story (opens 10 ms, ends 2 s)';

/** Whether a title can be printed without quotes. */
const isBare = (title: string): boolean =>
  title !== '' &&
  title === title.trim() &&
  !/^"|[\p{Cc}\p{Cs}]/u.test(title) &&
  !ID_AND_TITLE.test(title);

/** Formats a heading. */
export const printHeading = ({ id, title, opensAtMicros, endsAtMicros }: StoryHeading): string => {
  const times = [
    ...(opensAtMicros === null ? [] : [`opens ${printTime(opensAtMicros)}`]),
    ...(endsAtMicros === null ? [] : [`ends ${printTime(endsAtMicros)}`]),
  ];
  return [
    '#',
    ...(id === null ? [] : [`${id}:`]),
    ...(title === null ? [] : [isBare(title) ? title : JSON.stringify(title)]),
    `(${times.join(', ')})`,
  ].join(' ');
};

const titleOf = (text: string): string | null => {
  if (text === '') return null;
  if (!text.startsWith('"')) return text;
  const [token, more] = tokenize(text);
  if (token?.kind === 'text' && more === undefined) return token.text;
  return text;
};

const TIMES =
  /\(\s*((?:opens?|starts?|ends?|until|duration)\b[^()]*|\d[\d.,]*\s*(?:m?s|sec\w*|min\w*|h))\)[\s.#]*$/i;

const findTimes = (line: string): RegExpExecArray | null =>
  TIMES.exec(line) ??
  TIMES.exec(line.replace(/\s\/\/.*/, '')) ??
  /\(((?:opens|ends) \d[^()]*)\)(.*)/i.exec(line);

/** Returns whether a line that starts with `#` has the times or the ID of a heading, unlike a comment. */
export const isFullHeading = (line: string): boolean =>
  findTimes(line) !== null || (idIn(line) !== null && /^[^:]*:\s+\p{Lu}/u.test(line));

/** Reads the time after `opens` or `ends`. */
export const readBoundary = (reader: Reader): Micros => {
  reader.take('at', 'after', '=');
  return readTime(reader);
};

const readTimes = (
  text: string,
): { readonly opens: Micros | null; readonly ends: Micros | null } => {
  let opens: Micros | null = null;
  let ends: Micros | null = null;
  const reader = new Reader(tokenize(text));
  while (reader.peek() !== null) {
    if (reader.take('opens', 'open', 'starts', 'start')) opens = readBoundary(reader);
    else if (reader.take('ends', 'end', 'until', 'duration') || isTimeNext(reader))
      ends = readBoundary(reader);
    else reader.fail('"opens 10 ms" or "ends 2 s"');
    reader.take(',', 'and');
  }
  return { opens, ends };
};

/** Returns the story ID in a heading line, or null. */
export const idIn = (line: string): string | null =>
  ID_AND_TITLE.exec(line.replace(/^#+/, '').trim())?.[1] ?? null;

/** Reads a heading, without its `#`. */
export const readHeading = (line: string): StoryHeading => {
  const times = findTimes(line);
  const { opens, ends } = readTimes(times?.[1] ?? '');
  const text = (line.slice(0, times?.index).trimEnd() + (times?.[2] ?? '')).trim();
  const [, id = null, rest = ''] = ID_AND_TITLE.exec(text) ?? [];
  const title = titleOf(id === null ? text : rest.trim());
  if (id !== null && title === null) {
    throw new StorySyntaxError(`The story ${id} has no title; write “${EXAMPLE}”.`);
  }
  return { id, title, opensAtMicros: opens, endsAtMicros: ends };
};
