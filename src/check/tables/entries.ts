import { excerpt } from '../../text/characters.ts';
import { BadCell, isFilled, type TypedTableCell } from './cell.ts';
import { findOutcome } from './extra-columns.ts';
import { type HeadingRole, parseHeading } from './headings.ts';
import { parseStatus } from './roles.ts';
import type { TableDialect, TypedTable, TypedTableColumn } from './table.ts';
import { createTimeReader, type Period, rankPeriods } from './times.ts';

/** A cell of operations, with everything else that its table says about them. */
export interface OperationsCellEntry {
  readonly operation: TypedTableCell;
  /** The name of its process or transaction, which may be empty. */
  readonly owner: string;
  /** The filled cells of its row, by role. */
  readonly fields: Partial<Record<HeadingRole, TypedTableCell>>;
  /** The ranks of its times. The end is infinite if none is given. */
  readonly start: number;
  readonly end: number;
  /** Its times, if the table states them. */
  readonly period: Period | undefined;
}

const INTERVAL =
  /^[[(] ?([^,;]+)[,;] ?(.+?) ?[\])]$|^[[(]?([^–-]+?) ?(?:[–-]|\.\.|to) ?(?<!e-)([^–-]+?)[\])]?$/i;

/** Returns the column that has a role. */
export const columnWith = (
  { columns }: TypedTable,
  role: HeadingRole,
): TypedTableColumn | undefined => columns.find((each) => each.role === role);

const describeColumn = ({ isTransposed }: TypedTable, { heading }: TypedTableColumn): string => {
  const noun = isTransposed ? 'row' : 'column';
  return isFilled(heading) ? `the ${noun} ${excerpt(heading.text)}` : `a ${noun} without a heading`;
};

/** Returns a clause for each column of notes. */
export const describeIgnored = (table: TypedTable): readonly string[] =>
  table.columns
    .filter(({ cells, role }) => role === 'note' && cells.some(isFilled))
    .map((column) => `${describeColumn(table, column)} is ignored`);

/** Requires every filled cell to have a role that the reading uses. */
const checkRoles = (table: TypedTable): void => {
  const isList = columnWith(table, 'steps') === undefined;
  for (const column of table.columns) {
    const { cells, heading, role } = column;
    const misaligned = cells.find(({ isMisaligned }) => isMisaligned);
    if (misaligned)
      throw new BadCell(
        misaligned,
        `${excerpt(misaligned.text)} stands between two columns; move it under its heading`,
      );
    const cell = cells.find(isFilled);
    if (cell === undefined || role === 'note' || role === 'steps') continue;
    if (table.isAmbiguous)
      throw new BadCell(
        cell,
        `${excerpt(cell.text)} could be a time or a name, so time could run down or to the right; transpose the table, or give this column the role "time"`,
        '--transpose or --role',
      );
    const name = describeColumn(table, column);
    const outcome = role === null ? findOutcome(column, table.columns) : undefined;
    if (outcome)
      throw new BadCell(
        outcome,
        `${excerpt(outcome.text)} may be the outcome of its operation, but is in ${name}, whose role is unknown; give it the role "status", or "note" to ignore it`,
        '--role',
      );
    if (role === null)
      throw new BadCell(
        cell,
        `${excerpt(cell.text)} is in ${name}, whose role is unknown; give it a heading such as "notes", or choose its role`,
        '--role',
      );
    const rival = { time: 'start', duration: 'end' } as const;
    const isRepeated =
      columnWith(table, role) !== column ||
      ((role === 'time' || role === 'duration') && columnWith(table, rival[role]));
    const lacksStart =
      (role === 'end' || role === 'duration') &&
      !columnWith(table, 'start') &&
      !columnWith(table, 'time');
    if (lacksStart) throw new BadCell(heading, `${name} needs a column "start"`);
    if (isRepeated || (!isList && (role === 'process' || role === 'operation')))
      throw new BadCell(
        heading,
        `${name} has the role "${role}", which another column already fills; change one`,
        '--role',
      );
  }
  const [first] = table.columns;
  if (first && isList && !columnWith(table, 'operation'))
    throw new BadCell(
      first.heading,
      `the table has no column "operation"; add one, or choose it`,
      '--role',
    );
};

/** Reads the times of some rows. Returns null if their order is all that the table gives. */
const readPeriods = (table: TypedTable, rows: readonly number[]): readonly Period[] | null => {
  const starts = columnWith(table, 'start') ?? columnWith(table, 'time');
  if (starts === undefined) return null;
  const ends = columnWith(table, 'end') ?? columnWith(table, 'duration');
  const [own, other] = [starts, ends].map((each) => parseHeading(each?.heading.text ?? '').unit);
  const [startUnit, endUnit] = [own || (ends?.role === 'end' ? other : ''), other || own];
  const [read, readDuration] = [createTimeReader(), createTimeReader()];
  const cells = rows.flatMap((row) => starts.cells[row] ?? []);
  if (ends === undefined && columnWith(table, 'steps')) {
    // Rows may have names for times, or only some may have a time, if that agrees with their order.
    if (cells.every(({ text }) => !/[\p{N}([]/u.test(text))) return null;
    const stated = cells.every(({ text }) => text !== '')
      ? null
      : cells.filter(isFilled).map((cell) => read(cell, startUnit).ticks);
    if (stated?.every((time, index) => index === 0 || time > (stated[index - 1] ?? time)))
      return null;
  }
  let previous = 0n;
  return cells.map((cell, index): Period => {
    const [from = cell.text, to = from] =
      (ends ? null : INTERVAL.exec(cell.text.slice(0, 200)))?.slice(1).filter(Boolean) ?? [];
    const start = read({ ...cell, text: from }, startUnit);
    // A clock starts again at noon or midnight.
    if (
      start.form === 'clock' &&
      start.ticks < previous / 2n &&
      !/^00?:/.test(`${cells[index - 1]?.text}`)
    )
      throw new BadCell(
        cell,
        `${excerpt(from)} could be before or after the time above; sort the rows, and use 24 hours or add dates`,
      );
    previous = start.ticks;
    const last = ends?.cells[rows[index] ?? 0] ?? { ...cell, text: to };
    if (last.text === '' || parseStatus(last.text) === 'unknown')
      return [start.ticks, null, from, ''];
    const isDuration = ends?.role === 'duration';
    const { form, ticks } = (isDuration ? readDuration : read)(last, endUnit);
    if (isDuration && start.ticks !== 0n && (form === 'number') !== (start.form === 'number'))
      throw new BadCell(
        last,
        `give a unit to both ${excerpt(from)} and ${excerpt(last.text)}, or to neither`,
      );
    const end = isDuration ? start.ticks + ticks : ticks;
    if (end < start.ticks)
      throw new BadCell(last, `an operation cannot start at ${from} and end at ${last.text}`);
    return [start.ticks, end, from, isDuration ? '' : last.text];
  });
};

/**
 * Returns a table's operations, row by row, after accounting for all its other cells.
 * @throws BadCell for a cell that has no role or does not fit it
 */
export const readEntries = (
  table: TypedTable,
  { isOperation }: TableDialect,
): readonly OperationsCellEntry[] => {
  checkRoles(table);
  const sources = table.columns.filter(({ role }) => role === 'steps' || role === 'operation');
  const others = table.columns.filter(({ role }) => role !== 'steps' && role !== 'operation');
  const rows = [...(sources[0]?.cells.keys() ?? [])].filter((row) => {
    if (sources.some(({ cells }) => isFilled(cells[row]))) return true;
    for (const { cells, role } of others) {
      const cell = cells[row];
      if (!isFilled(cell)) continue;
      if (role !== 'note' && role !== 'time')
        throw new BadCell(
          cell,
          `${excerpt(table.columns.map((each) => each.cells[row]?.text).join())} has no operation; give one in each row`,
        );
      if (
        (cell.text.length > 1 && isOperation(cell.text) && !/^grant| \w+ \w/i.test(cell.text)) ||
        /\b(?:abort|roll(?:s|ed)? ?back|commits?\b|fails)/i.test(cell.text) ||
        (role === 'time' && /\S \S+ |T\d+ \p{L}/u.test(cell.text))
      )
        throw new BadCell(
          cell,
          `${excerpt(cell.text)} is in a column of ${role}s; move it under its process or transaction, or remove it`,
        );
    }
    return false;
  });
  const periods = readPeriods(table, rows);
  const ranks = periods?.map(rankPeriods(periods));
  return rows.flatMap((row, index) => {
    const fields: OperationsCellEntry['fields'] = {};
    for (const { cells, role } of others) {
      const cell = cells[row];
      if (role !== null && isFilled(cell)) fields[role] = cell;
    }
    return sources.flatMap(({ cells, heading, role }) => {
      const operation = cells[row];
      if (!isFilled(operation)) return [];
      if (operation.span > 1 && !table.isTransposed)
        throw new BadCell(
          operation,
          `${excerpt(operation.text)} covers several columns; put it in one`,
        );
      const last =
        index +
        rows.slice(index + 1, index + operation.span).filter((each) => each < row + operation.span)
          .length;
      const owner = (role === 'steps' ? heading : fields.process)?.text.replace(/ ?:$/, '') ?? '';
      const [first, final] = [periods?.[index], periods?.[last]];
      return {
        operation,
        period: first && final && ([first[0], final[1], first[2], final[3]] as const),
        owner,
        fields,
        start: ranks?.[index]?.[0] ?? index,
        end: ranks?.[last]?.[1] ?? last,
      };
    });
  });
};
