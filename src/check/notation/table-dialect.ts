import { isFilled } from '../tables/cell.ts';
import type { TypedTableRow } from '../tables/split-cells.ts';
import type { TableDialect } from '../tables/table.ts';
import { hasDashes, hasMarks, isSeparatedByPipes } from './bars.ts';
import { blankBullet, type HistoryTextLine, isProcessName, splitLabel } from './lines.ts';
import { isVerb, scanOperations } from './operations.ts';

const MARKDOWN_RULE = /^\|? ?:?-+:? ?(?:\| ?:?-+:? ?)+\|?$/;
/** The start of a bar with one dash. A dash alone between two pipes is an empty cell. */
const SHORT_BAR = /\|[<←]?[-–—─=_~][^|]*\p{L}/u;
/** What is left of a line that has only an operation in its bar. */
const LONE_BAR = /^\s*\|[^\p{L}\p{N}|]*\|\s*$/u;

/** Returns whether the pipes in these lines are the borders of cells, and not the ends of bars. */
const hasBorders = (
  lines: readonly HistoryTextLine[],
  all: readonly HistoryTextLine[],
): boolean => {
  const pipes = lines.map(({ text }) => [...text.matchAll(/\|/g)].map(({ index }) => index));
  const areAligned = new Set(pipes.map(String)).size === 1;
  const isLoneBar = ({ text }: HistoryTextLine): boolean =>
    LONE_BAR.test(scanOperations(text).rest);
  if (!areAligned && all.filter(({ text }) => text.includes('|')).every(isLoneBar)) return false;
  if (lines.every(({ text }) => /^\s*\|/.test(text) && !hasDashes(text) && !SHORT_BAR.test(text)))
    return true;
  const labels = lines.map(({ text }) => splitLabel(blankBullet(text)));
  const scans = labels.map((label, index) =>
    scanOperations(label?.body ?? `${lines[index]?.text}`),
  );
  if (scans.some(({ rest }) => /\|[-–—─=_~.]|[-–—─=_~.]\|/.test(rest))) return false;
  if (all.some(({ text }) => MARKDOWN_RULE.test(text.trim()))) return true;
  if (scans.some(isSeparatedByPipes)) return true;
  const followNames = lines.every(({ text }) => /^[^|]*[^\s|:] ?\|/.test(text));
  const startEmpty = scans.some(({ rest, operations }) =>
    /\|\s*\|/.test(rest.slice(0, operations[0]?.from)),
  );
  return areAligned || followNames || startEmpty;
};

/** Returns whether tabs or spaces separate cells, and do not merely indent a drawing. */
const hasTabbedCells = (rows: readonly TypedTableRow[]): boolean =>
  rows.every(({ cells }) =>
    cells.every((cell, index) => {
      const { rest } = scanOperations(cell.text);
      const isIndented = index > 0 && /^ {2,}\S/.test(cell.raw);
      return (
        !isFilled(cell) ||
        !(isIndented || hasMarks(rest.replace(/\w[([].*/, '')) || hasDashes(rest))
      );
    }),
  );

const isOneNamelessLine = (lines: readonly HistoryTextLine[]): boolean =>
  lines.length === 1 && lines.every(({ text }) => !/[\p{L}\p{N}]/u.test(scanOperations(text).rest));

/** Returns how to recognise the table of a history among these lines. */
export const historyDialect = (lines: readonly HistoryTextLine[]): TableDialect => ({
  isOperation: (text) =>
    /^(?!time)[\p{L}_.]{1,40}[\d₀-₉]*[([]/iu.test(text) ||
    (text.length > 2 && isVerb(text)) ||
    scanOperations(text)
      .operations.slice(0, 1)
      .some(({ from }) => !/\p{L}/u.test(text.slice(0, from))),
  isOwner: (text) => isProcessName(text.replace(/ ?:$/, '')),
  isOtherLayout: (rows, separator) =>
    isOneNamelessLine(lines) ||
    (separator === '|'
      ? !hasBorders(
          rows.map(({ line }) => line),
          lines,
        )
      : /\s/.test(separator) && !hasTabbedCells(rows)),
});
