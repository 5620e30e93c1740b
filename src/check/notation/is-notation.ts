import { restoreTabs } from '../tables/collapsed.ts';
import { isListHeading } from '../tables/headings.ts';
import { hasEvents } from './events.ts';
import {
  blankBullet,
  type HistoryTextLine,
  isProcessName,
  splitLabel,
  splitLines,
} from './lines.ts';
import { scanOperations } from './operations.ts';

const RECORDING = /:invoke\b|"invoke"|^\s*[[(]?\s*(?:#[\w.$/-]+ ?)?\{\s*[:"]/m;
const VERB =
  /^[":]*(?:\w+\.)?(?:[rw]|rd|wr|reads?|writes?|get|put|set|load|store|cas)(?:"?$|\d* ?[([]| \w\b)/i;

const wordsOf = ({ text }: HistoryTextLine): readonly string[] =>
  text
    .split(/[,;&|\t]| {2}/)
    .map((cell) => cell.trim())
    .filter(Boolean);

const startsLikeRow = (line: HistoryTextLine): boolean => {
  const text = blankBullet(line.text);
  const label = splitLabel(text);
  const body = label?.body ?? text;
  const [first] = scanOperations(body).operations;
  if (first !== undefined && /(?:^|[,;&|\t]|\bP\d+:)[^\p{L}]*$/u.test(body.slice(0, first.from)))
    return true;
  if (
    /^\W*t?=?\d[^a-z]*\w{0,3} {2,}$/i.test(text.slice(0, first?.from ?? 0)) &&
    first?.text.includes('(')
  )
    return true;
  const isNamed = label === null || isProcessName(label.client);
  const attempt = label === null ? /^\s*[rw]_?\d[([]/i : /^[^\p{L}]*[\p{L}.]+\d*[([]/u;
  return (
    (isNamed && attempt.test(body)) ||
    (label?.hasColon === true && /^\W*(?:[rw]|read|write)[([]/i.test(body))
  );
};

/** Returns whether a text is a history in the notation of textbooks, even with errors. */
export const isNotation = (text: string): boolean => {
  const start = text
    .split('\n', 200)
    .map((line) => line.slice(0, 500).trimEnd())
    .filter((line) => line !== '')
    .join('\n');
  if (RECORDING.test(start)) return false;
  const lines = splitLines(start);
  const content = lines.filter((line) => !/^\s*# /.test(line.text));
  const rows = restoreTabs(content)
    .map(wordsOf)
    .filter(({ length }) => length > 1);
  // A chapter may have a table with such headings too.
  const isList =
    rows.some((row) => row.some((cell) => VERB.test(cell))) &&
    [...rows, rows.map(([first = '']) => first)].some(isListHeading);
  return hasEvents(lines) || isList || content.some(startsLikeRow);
};
