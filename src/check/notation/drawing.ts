import { excerpt } from '../../text/characters.ts';
import { spaces } from '../../text/spaces.ts';
import { BadInput } from '../recorded/located.ts';
import { createCell } from '../tables/cell.ts';
import { createTimeReader, type Period, rankPeriods } from '../tables/times.ts';
import {
  type BarColumnSpan,
  hasDashes,
  hasMarks,
  NOT_DRAWING,
  readBars,
  readDashes,
  readEmptyBars,
} from './bars.ts';
import type { OperationInterval, ParsedHistoryLayout, RealTimeSource } from './layout.ts';
import {
  blankBullet,
  expandTabs,
  type HistoryTextLine,
  isDashes,
  isProcessName,
  normalizeProcess,
  splitLabel,
} from './lines.ts';
import { describeStray, type Scan, scanOperations } from './operations.ts';

/* Histories in which each line starts with its process, and time runs to the right or down. */

/** A line, or one process's part of it. */
interface Row extends Scan {
  readonly line: HistoryTextLine;
  readonly client: string | null;
  /** The times that are stated for its operations. */
  readonly times: readonly (readonly [start: string, end: string])[];
  /** Bars that are drawn on the line above or below. */
  readonly bars?: readonly BarColumnSpan[];
}

const TIME = String.raw`(?:t ?=? ?)?(\d{1,20}(?:\.\d{1,9})?(?: ?(?:[nµμum]?s|min)\b)?)`;
/** `[1, 4]`, `(1-4)`, `from 1 to 4`, `@1..4` or `at 3`. */
const TIMES = new RegExp(
  String.raw`[[(] ?${TIME} ?(?:[,;–-]|\.\.|to) ?${TIME} ?[\])]:?|(?:@|\bat |\bfrom ) ?${TIME}(?: ?(?:[–-]|\.\.|to) ?${TIME})?`,
  'gi',
);
const LEADING_TIME = /^\s*(?:t ?= ?|t|time )(\d{1,15})[:,]? +(?=\p{L}[\p{L}\p{N}]*[: ])/u;
const NEXT_PROCESS = /(?<=[\s,;])(?=\p{L}\d{1,3} ?:(?!=))/u;
const AXIS = /^(?=.*(?:time|[>→]|\d\W+t?\d))(?:real|time|[t\d\s|+:.,()>→─=_-])+$/i;
const STARTS_WITH_CALL = /^[\s|[({<├─=_.-]*[\p{L}_.]+[\d₀-₉]*[([]/u;
const TITLE = /^\s*(?:#|(?:history|execution|example|question|exercise|figure)\b)|\?\s*$/i;
const ROW_EXAMPLE = '"P1: W(x)1 R(y)0"';

const scanRow = (line: HistoryTextLine, client: string | null, body: string): Row => {
  const { operations, rest } = scanOperations(body);
  const times = [...rest.matchAll(TIMES)].map((match) => {
    const [start = '', end = start] = match.slice(1).filter(Boolean);
    // In `1-4 ms`, the unit belongs to both times.
    return [/\d$/.test(start) ? start + end.replace(/^[\d.]+/, '') : start, end] as const;
  });
  const drawing = rest.replace(TIMES, spaces).replace(/\b(?:then|and)\b/g, spaces);
  return { line, client, operations, times, rest: drawing };
};

const isRow = (row: Row, hasColon: boolean): boolean => {
  const { line, operations, client, rest } = row;
  if (/^\s*#/.test(line.text)) return false;
  if (/^(?:\s+t\d+){2,}\s*$/.test(line.text.slice(0, 500))) return false;
  if (client !== null && isProcessName(client)) return true;
  if (AXIS.test(line.text.slice(0, 500)) && NOT_DRAWING.test(line.text)) return false;
  if (!NOT_DRAWING.test(rest))
    return operations.length > 0 || hasMarks(rest) || (client === null && isDashes(rest));
  if (TITLE.test(line.text) && !(hasColon && operations.length > 0 && !TITLE.test(`${client}`)))
    return false;
  return operations.length > 0 || STARTS_WITH_CALL.test(rest.slice(0, 500));
};

/** Reads a line as the rows of one or more processes. Returns none for prose. */
const rowsOf = (line: HistoryTextLine): readonly Row[] => {
  const expanded = blankBullet(expandTabs(line.text));
  const [stamp = '', time] = LEADING_TIME.exec(expanded) ?? [];
  const stamped = `${expanded.slice(stamp.length)} @${time}`;
  const text =
    time !== undefined && isProcessName(`${splitLabel(stamped)?.client}`) ? stamped : expanded;
  const whole = scanRow(line, null, text);
  const label = splitLabel(text);
  // The first word of `write x 1` is not a process.
  const isLabelled =
    label !== null && (label.hasColon || whole.operations[0]?.from !== text.search(/\S/));
  const first = isLabelled ? scanRow(line, label.client, label.body) : whole;
  if (!isRow(first, label?.hasColon === true)) return [];
  // In `H1 = w1(x,1) r2(x,1)`, the name is the history's.
  if (
    /^(?:H\d*|S|History ?\d*)$/.test(`${first.client}`) &&
    first.operations.every(({ subscript }) => subscript)
  )
    return [{ ...first, client: null }];
  const parts = text.trimStart().split(NEXT_PROCESS).map(splitLabel);
  return parts.length > 1 && parts.every((part) => part?.hasColon)
    ? parts.flatMap((part) => (part ? scanRow(line, part.client, part.body) : []))
    : [first];
};

const checkStray = ({ line, rest }: Row): void => {
  const column = rest.search(NOT_DRAWING);
  if (column < 0) return;
  if (/\b[rw]_?\d[([]\w+[)\]] .*\b[ca]_?\d\b/i.test(line.text.slice(0, 500)))
    throw new BadInput(
      line.number,
      `${excerpt(line.text.trim())} is a schedule of transactions; a history has reads and writes with their values, as in ${ROW_EXAMPLE}`,
    );
  throw new BadInput(line.number, describeStray(rest.slice(column)));
};

const isOnlyBars = ({ operations, rest }: Row): boolean =>
  operations.length === 0 && (hasMarks(rest) || hasDashes(rest));

/** Drops the lines of dashes that are rules: they start in the margin, or underline every process alike. */
const withoutRules = (rows: readonly Row[]): readonly Row[] => {
  const isLine = (row: Row): boolean => row.client === null && isOnlyBars(row);
  const drawn = rows.filter(isLine).map(({ rest }) => rest.trimEnd());
  const areAlike = drawn.length > 1 && new Set(drawn).size === 1;
  const isRule = ({ rest }: Row): boolean =>
    /^ ?[-─=_|+]+\s*$/.test(rest) || (areAlike && isDashes(rest) && !/\S\s+\S/.test(rest));
  return rows.filter((row) => !(isLine(row) && isRule(row)));
};

/** Joins a line of bars and the line of their operations, of which one names the process. */
const joinBars = (rows: readonly Row[]): readonly Row[] => {
  const joined: Row[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    const [drawn, named] = last !== undefined && isOnlyBars(row) ? [row, last] : [last, row];
    const isPair =
      drawn !== undefined &&
      isOnlyBars(drawn) &&
      named.operations.length > 0 &&
      named.bars === undefined &&
      !hasMarks(named.rest) &&
      (drawn.client === null) !== (named.client === null);
    const bars = isPair ? readEmptyBars(drawn.rest, named.operations.length) : null;
    if (bars === null) joined.push(row);
    else joined.splice(-1, 1, { ...named, bars, client: named.client ?? drawn?.client ?? null });
  }
  const loose = joined.find(
    (row) => isOnlyBars(row) && (row.client === null || hasMarks(row.rest)),
  );
  if (loose === undefined) return joined;
  throw new BadInput(
    loose.line.number,
    `the bars ${excerpt(loose.rest.trim())} do not have one operation each; write it inside its bar, as in "P1: |--W(x)1--|"`,
  );
};

const statedTimes = (rows: readonly Row[]): readonly (readonly Period[])[] => {
  const read = createTimeReader();
  if (rows.every(({ times }) => times.length === 0)) return [];
  return rows.map(({ line: { number, text }, operations, times }) => {
    if (times.length !== operations.length)
      throw new BadInput(
        number,
        `${excerpt(text.trim())} needs one interval for each operation, as in "P1: W(x)1 [0, 5] R(x)1 [6, 9]"`,
      );
    return times.map(([from, to]): Period => {
      const [start, end] = [
        read(createCell(from, number)).ticks,
        read(createCell(to, number)).ticks,
      ];
      if (start <= end) return [start, end, from, to];
      throw new BadInput(number, `an operation cannot start at ${from} and end at ${to}`);
    });
  });
};

type Spans = readonly (readonly (BarColumnSpan | null)[])[];

/** Decides what gives real time, and finds each operation's span in it. Null stands for its text. */
const measure = (
  rows: readonly Row[],
  periods: readonly (readonly Period[])[],
): readonly [RealTimeSource, Spans] => {
  const rank = rankPeriods(periods.flat());
  if (periods.length > 0) return ['times', periods.map((row) => row.map(rank))];
  const bars = rows.map((row) => row.bars ?? readBars(row, row.line.number));
  if (bars.some((spans) => spans.some(Boolean))) return ['bars', bars];
  const firstColumns = new Set(rows.map(({ operations }) => operations[0]?.from));
  const isNumberedList =
    firstColumns.size === 1 &&
    rows.every(({ line, operations }) => /^\s*\d+[.)] /.test(line.text) && operations.length === 1);
  const isSequence =
    new Set(rows.map(({ client }) => client ?? '')).size < rows.length ||
    new Set(rows.map(({ line }) => line)).size < rows.length ||
    rows.some(({ client }) => client === null);
  const areSentences = rows.every(
    ({ line, operations }) =>
      operations.length === 1 && /^\W*\w+(?: \w+)? (?:writes|reads|wrote) /.test(line.text),
  );
  if (isSequence || isNumberedList || areSentences) return ['lines', bars];
  // Dashes that run on from one column in every row are the processes' time lines.
  const dashes = rows.map(readDashes);
  const starts = new Set(dashes.map((spans) => spans?.[0]?.[0]));
  const areBars =
    rows.some(({ rest }) => hasDashes(rest)) &&
    dashes.every((spans) => spans !== null) &&
    (starts.size > 1 || dashes.some(({ length }) => length > 1));
  return areBars ? ['bars', dashes] : ['columns', bars];
};

const DASHES_NOTE =
  'the dashes are read as time lines; to make an operation last longer, give its bar two ends, as in |--W(x)1--|';
const ONE_PROCESS_NOTE = 'no process is named, so all operations belong to one, P1';
const STACKED_NOTE =
  'the operations start in the same column, so they all overlap; if they happen one after another, number the lines';

/**
 * Reads lines of operations, with their bars or times.
 * @throws BadInput with line and reason
 */
export const readDrawing = (lines: readonly HistoryTextLine[]): ParsedHistoryLayout => {
  const read = lines.map((line) => [line, rowsOf(line)] as const);
  const found = read.flatMap(([, each]) => each);
  found.forEach(checkStray);
  const rows = joinBars(withoutRules(found)).filter(({ operations }) => operations.length > 0);
  const periods = statedTimes(rows);
  const [timing, spans] = measure(rows, periods);
  // Rows of bars need no names, since each is one process. Nor does a history of one row.
  const isOneProcess =
    rows.length === 1 && rows[0]?.operations.every(({ subscript }) => !subscript) === true;
  const isNameless =
    (timing === 'bars' || isOneProcess) && rows.every(({ client }) => client === null);
  const intervals = rows
    .flatMap((row, rowIndex) =>
      row.operations.map((operation, index) => ({ row, rowIndex, operation, index })),
    )
    .map(({ row, rowIndex, operation, index }, position): OperationInterval => {
      const { from, subscript, text, to } = operation;
      const own = subscript && /^\d/.test(subscript) ? `P${subscript}` : subscript;
      const client = row.client ?? own ?? (isNameless ? `P${rowIndex + 1}` : undefined);
      if (client === undefined)
        throw new BadInput(
          row.line.number,
          `expected a process before ${excerpt(text)}, as in ${ROW_EXAMPLE}`,
        );
      const [start, end] =
        spans[rowIndex]?.[index] ?? (timing === 'lines' ? [position, position] : [from, to]);
      return {
        client: normalizeProcess(client),
        line: row.line.number,
        operation,
        start,
        end,
        period: periods[rowIndex]?.[index],
      };
    });
  const prose = read.flatMap(([line, each]) =>
    each.length === 0 && !AXIS.test(line.text.slice(0, 500)) ? [line] : [],
  );
  const ignoresDashes =
    timing === 'columns' && rows.length > 1 && rows.some(({ rest }) => hasDashes(rest));
  // One operation on each line may be meant as a list.
  const isStacked =
    timing === 'columns' &&
    rows.length > 1 &&
    intervals.length === rows.length &&
    new Set(intervals.map(({ start }) => start)).size === 1;
  const notes = [
    ignoresDashes && DASHES_NOTE,
    !ignoresDashes && isStacked && STACKED_NOTE,
    isOneProcess && isNameless && intervals.length > 1 && ONE_PROCESS_NOTE,
  ];
  return { timing, intervals, prose, notes: notes.filter((note) => note !== false) };
};
