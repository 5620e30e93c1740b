import { excerpt } from '../../text/characters.ts';
import type { HistoryOperation } from '../history.ts';
import { withEmptyStart } from '../initial-value.ts';
import { createIgnoredLines, type IgnoredLines } from '../recorded/event.ts';
import { BadInput } from '../recorded/located.ts';
import { findTable } from '../tables/find-table.ts';
import type { TableCorrections, TypedTable } from '../tables/table.ts';
import { readDrawing } from './drawing.ts';
import { hasEvents, readEvents } from './events.ts';
import { statesInitialValue } from './initial-value.ts';
import type { OperationInterval, ParsedHistoryLayout, RealTimeSource } from './layout.ts';
import { describeComments, type HistoryTextLine, splitLines } from './lines.ts';
import { formatOperation, type TypedOperation } from './operations.ts';
import { findStarts, type Starts } from './starts.ts';
import { readTable } from './table.ts';
import { historyDialect } from './table-dialect.ts';

/** A history in the notation of textbooks, `P1: W(x)1 R(y)0`. */
export interface WrittenHistory {
  /** Its times are the ranks of the invocations and responses. */
  readonly history: readonly HistoryOperation[];
  /** Each operation in the standard form, `W(x)1`. */
  readonly labels: readonly string[];
  /** The line of each operation. */
  readonly lines: readonly (readonly number[])[];
  /** The value with which every register starts; null for none. */
  readonly initial: string | null;
  readonly timing: RealTimeSource;
  /** Decisions that the history's author might not expect. */
  readonly notes: readonly string[];
  /** A clause for each comment, column or operation that is left out. */
  readonly ignored: readonly string[];
  /** Each operation as it was typed. */
  readonly intervals: readonly OperationInterval[];
  /** Titles and other prose. */
  readonly notRead: readonly IgnoredLines[];
}

/** For each layout, a clause that says how real time was read from it. */
export const timingClauses: Readonly<Record<RealTimeSource, string>> = {
  columns: 'real time is taken from the columns: operations overlap where their text does',
  bars: 'real time is taken from the bars: an operation lasts from one end of its bar to the other',
  lines: 'real time is taken from the lines: operations happen one at a time, in reading order',
  cells: 'real time is taken from the table: operations in the same column overlap',
  rows: 'real time is taken from the table: operations in the same row overlap',
  times: 'real time is taken from the stated times',
  events: 'real time is taken from the lines: an operation lasts from its call to its response',
};

/** The number of prose lines that are quoted one by one. */
const MAX_QUOTED = 5;
const MAX_CHARACTERS = 10_000_000;
const HEADING = /^\s*#+ ?(?:history|execution|example|case|\(?[a-z]\))/i;

const isComment = ({ text }: HistoryTextLine): boolean => /^\s*#/.test(text);

/** Reports the prose around a history. Prose inside it may hide an operation or start a second history. */
const reportProse = ({ intervals, prose }: ParsedHistoryLayout): readonly IgnoredLines[] => {
  const [first = 0, last = 0] = [intervals[0]?.line, intervals.at(-1)?.line];
  const ignored = createIgnoredLines();
  const lines = prose.filter(({ text }) => !/^\s*#/.test(text) || HEADING.test(text));
  for (const [index, { number, text }] of lines.entries()) {
    const quoted = excerpt(text.trim());
    if (number > first && number < last)
      throw new BadInput(
        number,
        `cannot read ${quoted} inside the history; write a process and its operations, as in "P1: W(x)1", and keep one history in each file`,
      );
    if (!HEADING.test(text))
      ignored.add(
        index < MAX_QUOTED ? `${quoted} is taken as a title or remark` : 'further remarks',
        number,
      );
  }
  return ignored.all();
};

const nameOf = ({ operation, client }: OperationInterval): string =>
  `${client}’s ${operation.text}`;

/** An invocation or response. Those at the same time are ordered by `turn`. */
interface Moment {
  readonly interval: OperationInterval;
  readonly isEnd: boolean;
  readonly time: number;
  readonly turn: number;
}

/**
 * Orders the invocations and responses. At one time, invocations come first, so that the operations
 * overlap, except that a process waits for its own response.
 */
const orderMoments = (intervals: readonly OperationInterval[]): readonly Moment[] => {
  const latest = new Map<string, Moment>();
  const moments = intervals
    .toSorted((a, b) => a.start - b.start)
    .flatMap((interval) => {
      const { end, line, client, start } = interval;
      const before = latest.get(client);
      if (before !== undefined && before.time > start)
        throw new BadInput(
          line,
          `${nameOf(interval)} starts before its ${before.interval.operation.text} ends; a process has one operation in progress at a time`,
        );
      const turn = before?.time === start ? before.turn + 1 : 0;
      const response = { interval, isEnd: true, time: end, turn: end === start ? turn + 1 : 1 };
      if (interval.isAbandoned) return [{ interval, isEnd: false, time: start, turn }];
      latest.set(client, response);
      return [{ interval, isEnd: false, time: start, turn }, response];
    });
  return moments
    .filter(({ time }) => Number.isFinite(time))
    .sort((a, b) => a.time - b.time || a.turn - b.turn);
};

/** Points out two operations that only touch, since their author may have meant one to follow the other. */
const touchNotes = (moments: readonly Moment[]): readonly string[] =>
  moments
    .flatMap((end, index) => {
      const start = moments[index - 1];
      const touches =
        end.isEnd &&
        start?.isEnd === false &&
        start.time === end.time &&
        end.interval.start < end.time &&
        start.interval.end > end.time;
      return touches
        ? [
            `${nameOf(end.interval)} ends just where ${nameOf(start.interval)} starts, so they overlap`,
          ]
        : [];
    })
    .slice(0, MAX_QUOTED);

const subscriptNotes = (intervals: readonly OperationInterval[]): readonly string[] =>
  intervals
    .filter(({ operation: { subscript }, client }) => subscript && !client.endsWith(subscript))
    .slice(0, 1)
    .map((interval) => `the subscript in ${nameOf(interval)} is ignored`);

const caseNotes = (operations: readonly TypedOperation[]): readonly string[] => {
  const keys = new Set(operations.map(({ key }) => key));
  const twin = [...keys].find((key) => key !== key.toLowerCase() && keys.has(key.toLowerCase()));
  return twin === undefined ? [] : [`${twin} and ${twin.toLowerCase()} are different registers`];
};

const checkKeys = (intervals: readonly OperationInterval[]): void => {
  const unnamed = intervals.find(({ operation }) => operation.key === '');
  const named = intervals.find(({ operation }) => operation.key !== '');
  if (unnamed === undefined || named === undefined) return;
  throw new BadInput(
    unnamed.line,
    `${excerpt(unnamed.operation.text)} names no register, although ${excerpt(named.operation.text)} does; write both as in W(x)1`,
  );
};

const requestAndResult = (
  typed: TypedOperation,
  nil: string | null,
): Pick<HistoryOperation, 'operation' | 'result'> => {
  const { key, value } = typed;
  if (typed.kind === 'cas')
    return {
      operation: { kind: 'cas', key, expected: typed.expected ?? nil, value },
      result: { kind: 'swapped', swapped: typed.swapped },
    };
  if (typed.kind === 'read')
    return { operation: { kind: 'get', key }, result: { kind: 'value', value: value ?? nil } };
  const operation =
    value === null ? ({ kind: 'delete', key } as const) : ({ kind: 'put', key, value } as const);
  return { operation, result: { kind: 'done' } };
};

const historyOf = (
  intervals: readonly OperationInterval[],
  moments: readonly Moment[],
  { byKey, nilIsZero }: Starts,
): readonly HistoryOperation[] => {
  const ranks = (isEnd: boolean): ReadonlyMap<OperationInterval, number> =>
    new Map(moments.flatMap((each, rank) => (each.isEnd === isEnd ? [[each.interval, rank]] : [])));
  const [starts, ends] = [ranks(false), ranks(true)];
  const counts = new Map<string, number>();
  return intervals.map((interval) => {
    const { client } = interval;
    counts.set(client, (counts.get(client) ?? 0) + 1);
    const { key } = interval.operation;
    const { operation, result } = requestAndResult(
      interval.operation,
      nilIsZero.has(key) ? '0' : null,
    );
    const completedAtMicros = ends.get(interval) ?? null;
    const record: HistoryOperation = {
      id: `${client}#${counts.get(client)}`,
      client,
      operation,
      invokedAtMicros: starts.get(interval) ?? 0,
      completedAtMicros,
      outcome: completedAtMicros === null ? 'unknown' : 'ok',
      result: completedAtMicros === null ? null : result,
    };
    // The checkers know one initial value, so where registers differ, each is given an empty start.
    const start = byKey.get(key) ?? null;
    return start === null ? record : (withEmptyStart([record], start)?.[0] ?? record);
  });
};

/** Returns the table that `readNotation` would read, even if its cells have mistakes. */
export const findHistoryTable = (
  text: string,
  corrections: TableCorrections,
): TypedTable | null => {
  const lines = splitLines(text, true).filter((line) => !statesInitialValue(line));
  return hasEvents(lines) ? null : findTable(lines, historyDialect(lines), corrections);
};

const readLayout = (
  lines: readonly HistoryTextLine[],
  corrections: TableCorrections,
): ParsedHistoryLayout => {
  const events = readEvents(lines);
  const dialect = historyDialect(lines);
  const table = findTable(events === null ? lines : [], dialect, corrections);
  return events ?? (table === null ? readDrawing(lines) : readTable(table, dialect));
};

/**
 * Reads a history that is typed as rows of operations, drawn with bars, or laid out in a table.
 * @throws BadInput with line and reason
 */
export const readNotation = (text: string, corrections: TableCorrections = {}): WrittenHistory => {
  if (text.length > MAX_CHARACTERS)
    throw new BadInput(
      1,
      `a table or drawing can have up to ${MAX_CHARACTERS} characters, not ${text.length}; use EDN or JSON for a longer history`,
    );
  const all = splitLines(text, true);
  const lines = all.filter((line) => !statesInitialValue(line));
  const layout = readLayout(lines, corrections);
  const { intervals, timing } = layout;
  if (intervals.length === 0) {
    const [first] = layout.prose;
    const found = first === undefined ? '' : ` in ${excerpt(first.text.trim())}`;
    throw new BadInput(
      first?.number ?? 1,
      `no operations${found}; write them as in "P1: W(x)1 R(y)0"`,
    );
  }
  const notRead = reportProse(layout);
  const comments = new Set(layout.prose.filter(isComment).map(({ number }) => number));
  checkKeys(intervals);
  const operations = intervals.map(({ operation }) => operation);
  const starts = findStarts(all.filter(statesInitialValue), intervals);
  const moments = orderMoments(intervals);
  const touches = timing === 'bars' || timing === 'times' ? touchNotes(moments) : [];
  return {
    history: historyOf(intervals, moments, starts),
    labels: operations.map(formatOperation),
    lines: intervals.map(({ line }) => [line, line]),
    initial: starts.initial,
    timing,
    intervals,
    ignored: [
      ...(layout.ignored ?? []),
      ...subscriptNotes(intervals),
      ...describeComments(
        text,
        all.filter((line) => !comments.has(line.number)),
      ),
    ],
    notes: [...layout.notes, ...starts.notes, ...touches, ...caseNotes(operations)],
    notRead,
  };
};
