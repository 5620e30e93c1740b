import Papa from 'papaparse';
import { expandTabs, type HistoryTextLine } from '../notation/lines.ts';
import { BadInput } from '../recorded/located.ts';
import { createCell, type Grid, isFilled, type TypedTableCell } from './cell.ts';

/** In the order in which they are tried. A space stands for aligned text. */
export const SEPARATORS = ['&', '|', '\t', ',', ';', ' '] as const;
export type Separator = (typeof SEPARATORS)[number];

/** A line and its cells. In aligned text, their columns count characters until `alignRow` assigns them. */
export interface TypedTableRow {
  readonly line: HistoryTextLine;
  readonly cells: readonly TypedTableCell[];
}

const MAX_CELLS = 5_000_000;
const BRACKETS = /\([^()]{0,500}\)|\[[^[\]]{0,500}\]/g;
/** Hides a separator between brackets, since people type `W(x,1)` without quotes. */
const MASK = '\ue000';
const NAMES = /^\s*(?:(?:time|step|t|#)\s+)?(?:(?:\p{L}_?\d+|\p{L}):?(?:\s+|$)){2,}$/iu;

const cellsOf = (field: string, line: number): readonly TypedTableCell[] => {
  const [, columns, content = ''] =
    /\\multicolumn\{([1-9]\d?)\}\{[^{}]*\}\{(.*)\}/.exec(field.slice(0, 500)) ?? [];
  if (columns === undefined) return [createCell(field, line)];
  const covered = Array.from({ length: Number(columns) - 1 }, () => createCell('', line));
  return [{ ...createCell(content, line), span: Number(columns) }, ...covered];
};

const splitAligned = (line: HistoryTextLine): TypedTableRow => {
  const text = expandTabs(line.text).replaceAll('|', ' ');
  const parts = text.matchAll(NAMES.test(text.slice(0, 300)) ? /\S+/g : /\S+(?: \S+)*/g);
  return { line, cells: [...parts].map((part) => createCell(part[0], line.number, part.index)) };
};

const maskBrackets = ({ text }: HistoryTextLine, delimiter: string): string =>
  text
    .replace(/ $/, '')
    .replace(BRACKETS, (part) => part.replaceAll(delimiter, MASK))
    .replaceAll(`${delimiter} "`, `${delimiter}"`);

/** Splits lines into cells. A quoted cell may go on for several lines, which become its statements. */
export const splitRows = (
  lines: readonly HistoryTextLine[],
  separator: Separator,
): readonly TypedTableRow[] => {
  if (separator === ' ') return lines.map(splitAligned);
  const text = lines.map((line) => maskBrackets(line, separator)).join('\n');
  const { data, errors } = Papa.parse<string[]>(text, { delimiter: separator, newline: '\n' });
  const malformed = new Set(errors.map(({ row }) => row));
  let next = 0;
  return data.flatMap((record, index) => {
    const start = next;
    next += record.join().split('\n').length;
    const [line, ...others] = lines.slice(start, next);
    if (line === undefined) return [];
    // A stray quotation mark, as in a title, must not swallow the rows below it.
    if (malformed.has(index) && others.length > 0)
      return [line, ...others].flatMap((each) => splitRows([each], separator));
    const fields = malformed.has(index)
      ? line.text.split(separator)
      : record.map((field) => field.replaceAll(MASK, separator).replaceAll('\n', '; '));
    return { line, cells: fields.flatMap((field) => cellsOf(field, line.number)) };
  });
};

/** Returns the index of the heading above a cell, and whether another heading is about as near. */
const findColumn = (
  { column, raw }: TypedTableCell,
  headings: readonly TypedTableCell[],
): readonly [number, boolean] => {
  const near = headings
    .map((each, index) => ({
      index,
      distance: Math.abs(each.column - column),
      overlaps: each.column < column + raw.length && column < each.column + each.raw.length,
    }))
    .sort((a, b) => a.distance - b.distance);
  const [first, second] = near;
  const [above, other] = near.filter(({ overlaps }) => overlaps);
  if (first === undefined || second === undefined) return [0, false];
  if (1.5 * first.distance < second.distance) return [first.index, false];
  return above !== undefined && other === undefined ? [above.index, false] : [first.index, true];
};

/** Puts each part of a line of aligned text under its heading. The first column is the margin. */
export const alignRow = (
  { cells, line }: TypedTableRow,
  headings: readonly TypedTableCell[],
  isOperation: (text: string) => boolean,
): TypedTableRow => {
  const aligned = [null, ...headings].map(() => createCell('', line.number));
  // A single space separates two cells if the second starts under its heading.
  const parts = cells.filter(isFilled).flatMap((cell) => {
    const cuts = headings
      .map(({ column }) => column - cell.column)
      .filter(
        (at) =>
          cell.raw[at - 1] === ' ' && cell.raw.length > at + 1 && isOperation(cell.raw.slice(at)),
      );
    return [0, ...cuts].map((at, index) =>
      createCell(cell.raw.slice(at, cuts[index]), cell.line, cell.column + at),
    );
  });
  for (const part of parts) {
    const isInMargin =
      part.column + part.text.length < (headings[0]?.column ?? 0) &&
      /^\w?\d+\W?$/.test(part.text) &&
      !isOperation(part.text);
    const [index, isUnsure] = isInMargin ? [-1, false] : findColumn(part, headings);
    const before = aligned[index + 1];
    const isMisaligned = isUnsure || before?.isMisaligned === true;
    aligned[index + 1] = {
      ...createCell(`${before?.text} ${part.text}`, line.number),
      isMisaligned,
    };
  }
  return { line, cells: aligned };
};

/**
 * Pads rows to one length, removes the empty columns at both sides and numbers the others.
 * @throws BadInput if there are too many cells
 */
export const toGrid = (rows: readonly TypedTableRow[]): Grid => {
  let [first, last] = [Number.POSITIVE_INFINITY, 0];
  for (const { cells } of rows.filter((row) => row.cells.some(isFilled))) {
    first = Math.min(first, cells.findIndex(isFilled));
    last = Math.max(last, cells.findLastIndex(isFilled));
  }
  const length = Math.max(0, last - first + 1);
  if (length * rows.length > MAX_CELLS)
    throw new BadInput(1, `a table can have up to ${MAX_CELLS} cells`);
  return rows.map(({ cells, line }) =>
    Array.from({ length }, (_, index) => ({
      ...(cells[first + index] ?? createCell('', line.number)),
      column: index + 1,
    })),
  );
};
