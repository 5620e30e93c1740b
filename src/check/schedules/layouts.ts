import { excerpt } from '../../text/characters.ts';
import { blankBullet, expandTabs, type HistoryTextLine } from '../notation/lines.ts';
import { BadInput } from '../recorded/located.ts';
import { findTable } from '../tables/find-table.ts';
import type { TableCorrections } from '../tables/table.ts';
import { scanSteps, type TypedStep } from './scan-steps.ts';
import { formatStep, isAccess } from './schedule.ts';
import { readTable, SCHEDULE_DIALECT, type SimultaneousSteps } from './table.ts';

/** The steps of a text in order, and clauses about how they were read. */
export interface ParsedScheduleLayout {
  readonly slots: readonly SimultaneousSteps[];
  readonly notes: readonly string[];
  readonly ignored: readonly string[];
  readonly renamed?: readonly string[];
}

/** The transaction at the start of a line. */
export const ROW_LABEL = /^[\s|]*T_?(\d{1,4})(?!\d)/i;
/** `S:`, `H1 =` or `Consider the schedule:`. */
export const NAME = /^(?!\s*(?:transaction ?T?|T)_?\d+\s*[:=])[^:=()[\]]{1,80}(?::=?|=)/i;
const HAS_STEP =
  /(?<!\p{L})(?:[rw](?:ead|rite)?(?:_item)?[_ ]?T?_?\d* ?[([]|[abc]_?\d+(?![\p{L}:]))|^\W*(?:T_?\d+\W+(?:[rwca]\b|read|write)|(?:T_?\d+\W+)?(?:commit|abort|roll ?back|begin|start)s?\W*(?:T?_?\d+\W*)?$)|(?:commit|abort|rollback)[ _(]?T?_?\d|^\W*\p{L}+_?\d+[([]/iu;

/** Returns whether a line has a step, or an attempt at one. */
export const hasStep = ({ text }: HistoryTextLine): boolean => {
  const start = blankBullet(text.slice(0, 500));
  if (/^\s*#/.test(start)) return false;
  return (
    HAS_STEP.test(start) ||
    start
      .split(/[|&\t,;]| {2}|T_?\d+:/)
      .some((part) => part.trim().length > 1 && SCHEDULE_DIALECT.isOperation(part.trim()))
  );
};

const remarks = (lines: readonly HistoryTextLine[]): readonly string[] =>
  lines.map(({ number, text }) => `line ${number}, ${excerpt(text.trim())}, is taken as a remark`);

/** Reads a row for each transaction, in which time runs to the right. Null for any other layout. */
const readRows = (lines: readonly HistoryTextLine[]): ParsedScheduleLayout | null => {
  const labels = lines.map(({ text }) => ROW_LABEL.exec(text)?.[1]);
  if (lines.length < 2 || labels.includes(undefined)) return null;
  if (lines.some(({ text }) => (text.match(/\bT_?\d/gi) ?? []).length > 1)) return null;
  const rows = lines.map(({ number, text }) => scanSteps(expandTabs(text), number));
  const repeated = lines.find((_, index) => labels.indexOf(labels[index]) < index);
  if (repeated !== undefined) {
    if (!lines.some(({ text }) => /[)\]],? {4,}\w/.test(expandTabs(text)))) return null;
    throw new BadInput(
      repeated.number,
      'this transaction already has a row; join its rows, or put a label such as "Schedule 2" above each schedule',
    );
  }
  if (rows.every((row) => row.length === 1) && new Set(rows.map(([one]) => one?.column)).size === 1)
    return null;
  const steps = rows.flat().sort((a, b) => a.column - b.column);
  for (const [index, { column, line, text }] of steps.entries()) {
    const before = steps[index - 1];
    if (before?.column === column && before.line !== line)
      throw new BadInput(
        line,
        `${excerpt(before.text)} and ${excerpt(text)} start in the same column, so their order is unknown; move one to the right, or list all steps in order, as in r1(x) r2(x) w1(x)`,
      );
  }
  return { slots: [[steps]], notes: ['time runs to the right'], ignored: [] };
};

type ScannedLine = HistoryTextLine & { readonly steps: readonly TypedStep[] };

const accessesIn = (lines: readonly ScannedLine[]): readonly string[] =>
  lines
    .flatMap(({ steps }) => steps.flatMap(({ step }) => (step && isAccess(step) ? step : [])))
    .sort((a, b) => a.transaction - b.transaction)
    .map(formatStep);

/** Returns the transaction of a line that has no other's steps. */
const ownerOf = ({ steps }: ScannedLine): number | null => {
  const [owner = null, ...others] = new Set(
    steps.flatMap(({ lock, step }) => (step ?? lock)?.transaction ?? []),
  );
  return others.length === 0 ? owner : null;
};

const isLabelled = (line: ScannedLine): boolean =>
  ownerOf(line) !== null && /^\W*(?:transaction ?T?|T)_?\d/i.test(line.text);

/**
 * Returns the lines at either end of a list that only state the transactions' programs.
 * @throws BadInput if such lines could also be part of the schedule
 */
const findPrograms = (lines: readonly ScannedLine[]): readonly ScannedLine[] => {
  for (const ordered of [lines, lines.toReversed()]) {
    const owners = ordered.map(ownerOf);
    const count = owners.findIndex(
      (owner, index) => owner === null || owners.indexOf(owner) < index,
    );
    const [last, next] = [ordered[count - 1], ordered[count]];
    if (count < 2 || last === undefined || next === undefined) continue;
    const programs = ordered.slice(0, count);
    const [stated, rest] = [
      accessesIn(programs),
      accessesIn(lines.filter((line) => !programs.includes(line))),
    ];
    const isRepeated = stated.length > 0 && `${stated}` === `${rest}`;
    const changesForm = programs.every(isLabelled) && !isLabelled(next);
    if (isRepeated && changesForm) return programs;
    const isUnclear = changesForm
      ? programs.every((line) => accessesIn([line]).some((step) => rest.includes(step)))
      : isRepeated && stated.length > count;
    if (isUnclear)
      throw new BadInput(
        last.number,
        `${excerpt(last.text.trim())} could be a transaction’s program or a part of the schedule; put the programs first and "S:" before the schedule, or list all steps on one line`,
      );
  }
  return [];
};

/** Reads steps in reading order. The schedule may come with the transactions' own programs. */
const readList = (lines: readonly HistoryTextLine[]): ParsedScheduleLayout => {
  const numbers = lines.map(({ text }) =>
    Number(/^\s*(?:step |time |t ?= ?)?(\d+)/i.exec(text)?.[1]),
  );
  const early = lines.find((_, index) => (numbers[index] ?? 0) < (numbers[index - 1] ?? 0));
  if (early)
    throw new BadInput(
      early.number,
      `${excerpt(early.text.trim())} has a lower number than the line above; list the steps in order`,
    );
  const bare = lines.map(({ number, text }) => ({
    number,
    text: blankBullet(text).replace(/^\s*(?:step |time |t ?= ?)?\d+:/i, ''),
  }));
  const [named, second] = bare.filter(({ text }) => NAME.test(text));
  if (second !== undefined)
    throw new BadInput(
      second.number,
      `cannot read ${excerpt(second.text.trim())}; list the steps in order, as in r1(x) w2(x), or give the table a heading such as "T1 | T2"`,
    );
  const above = bare.slice(0, named === undefined ? 0 : bare.indexOf(named));
  const programs = above.every(({ text }) => ROW_LABEL.test(text)) ? above : [];
  const scanned = bare.slice(programs.length).map(({ number, text }) => ({
    number,
    text,
    steps: scanSteps(text.replace(NAME, '').replace(/^\s*\((.*)\)\s*$|^\s*\d+\s/, '$1'), number),
  }));
  const repeated = programs.length > 0 ? [] : findPrograms(scanned);
  return {
    slots: [[scanned.flatMap((line) => (repeated.includes(line) ? [] : line.steps))]],
    notes: [],
    ignored: [...programs, ...repeated].map(
      ({ number, text }) =>
        `line ${number}, ${excerpt(text.trim())}, is taken as a program, and is not part of the schedule`,
    ),
  };
};

/**
 * Puts the steps of a list or a table in order. Prose above and below them is reported.
 * @throws BadInput with line and reason
 */
export const readLayout = (
  all: readonly HistoryTextLine[],
  corrections: TableCorrections,
): ParsedScheduleLayout => {
  const table = findTable(all, SCHEDULE_DIALECT, corrections);
  if (table !== null) {
    const outside = table.prose.find(
      ({ text }) =>
        SCHEDULE_DIALECT.isOperation(text.replace(/^[\W\d]+/, '')) &&
        !/^\s*[#\\]/.test(text) &&
        /[([]/.test(text),
    );
    if (outside)
      throw new BadInput(
        outside.number,
        `${excerpt(outside.text.trim())} is outside the table; move it into a row`,
      );
    const layout = readTable(table);
    return { ...layout, ignored: [...layout.ignored, ...remarks(table.prose)] };
  }
  const lines = all.filter(({ text }) => !/^\s*#/.test(text));
  const isListed = (line: HistoryTextLine): boolean =>
    HAS_STEP.test(blankBullet(line.text.slice(0, 500))) ||
    (hasStep(line) && !/\?\s*$/.test(line.text)) ||
    (/^\W*(?:then )?T_?\d+\W+\w+(?: \w)?\W*$/i.test(line.text) && !/T_?\d+\W*$/i.test(line.text));
  const [first, last] = [Math.max(0, lines.findIndex(isListed)), lines.findLastIndex(isListed)];
  const body = lines.slice(first, last + 1);
  const layout = readRows(body) ?? readList(body);
  const listed = new Set(body);
  return {
    ...layout,
    ignored: [...layout.ignored, ...remarks(all.filter((line) => !listed.has(line)))],
  };
};
