import type { HistoryTextLine } from '../notation/lines.ts';
import { isListHeading, roleOfHeading } from './headings.ts';

const wordsOf = ({ text }: HistoryTextLine): readonly string[] => text.trim().split(/(?<!,) /);

const isHeading = (line: HistoryTextLine): boolean =>
  /^\w+(?: \w+){2,20}$/.test(line.text.trim()) &&
  wordsOf(line).every(roleOfHeading) &&
  isListHeading(wordsOf(line));

/** Restores the tabs that copying from a PDF turned into spaces, if each row has one word for each heading. */
export const restoreTabs = (lines: readonly HistoryTextLine[]): readonly HistoryTextLine[] => {
  const start = lines.slice(0, 20).findIndex(isHeading);
  if (start < 0) return lines;
  const rows = lines.slice(start).map(wordsOf);
  // A log of invocations has its own reader.
  if (
    rows.some(
      (row, index) =>
        row.length !== rows[0]?.length || row.includes('') || (index > 0 && row.includes('invoke')),
    )
  )
    return lines;
  return lines.map((line, index) => ({
    ...line,
    text: rows[index - start]?.join('\t') ?? line.text,
  }));
};
