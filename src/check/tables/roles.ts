import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import { isFilled } from './cell.ts';
import { COUNTER, type HeadingRole, parseHeading, roleOfHeading } from './headings.ts';
import type { TableCorrections, TableDialect, TypedTableColumn } from './table.ts';
import { isTime } from './times.ts';

const STATUSES = [
  [
    'ok',
    /^:?(?:ok|void|done|ack|acked|acknowledged|success|succeeded|completed?|returns?|response|true|yes|✓)$/i,
  ],
  ['fail', /^:?(?:fail|failed|failure|rejected|aborted)$/i],
  [
    'unknown',
    /^:?(?:info|unknown|timed?[ _-]?out|pending|crashed|no (?:response|reply|answer)|never|∞|inf)$/i,
  ],
  ['invoke', /^:?(?:invoke|invocation|inv|call)$/i],
] as const;

/** Returns the outcome that a word such as `timeout` states, if any. */
export const parseStatus = (text: string): (typeof STATUSES)[number][0] | undefined =>
  STATUSES.find(([, pattern]) => pattern.test(text))?.[0];

const textsOf = ({ cells }: TypedTableColumn): readonly string[] =>
  cells.filter(isFilled).map(({ text }) => text);
const nameOf = ({ heading }: TypedTableColumn): string => parseHeading(heading.text).name;

/** Returns whether a column has a heading and sentences, and nothing that another role could use. */
const isProse = (column: TypedTableColumn, { isOperation }: TableDialect): boolean =>
  isFilled(column.heading) &&
  textsOf(column).some((text) => /\p{L}{2} \p{L}{2}/u.test(text)) &&
  !textsOf(column).some((text) => isOperation(text) || isTime(text) || parseStatus(text));

/** Of the columns with one role, keeps the first. Row numbers give way to times. */
const withoutRivals = (columns: readonly TypedTableColumn[]): readonly TypedTableColumn[] => {
  const has = (role: HeadingRole): boolean =>
    columns.some((each) => each.role === role && !COUNTER.test(nameOf(each)));
  const [hasTime, hasStart, hasEnd] = [has('time'), has('start'), has('end')];
  const taken = new Set<HeadingRole | null>();
  return columns.map((column) => {
    const { role } = column;
    if (role === 'steps' || role === 'note') return column;
    const isRedundant =
      role === 'time'
        ? (hasStart && hasEnd) || ((hasStart || hasTime) && COUNTER.test(nameOf(column)))
        : role === 'duration' && (hasEnd || !(hasStart || hasTime));
    if (isRedundant) return { ...column, role: 'note' };
    if (taken.has(role) || (role === 'time' && hasStart)) return { ...column, role: null };
    taken.add(role);
    return column;
  });
};

/** Assigns the roles in a table with one operation in each row. The cells decide where a heading has two meanings. */
export const assignListRoles = (
  columns: readonly TypedTableColumn[],
  dialect: TableDialect,
): readonly TypedTableColumn[] => {
  const usual = columns.map(({ heading }) => roleOfHeading(heading.text));
  const isReply = (column: TypedTableColumn): boolean =>
    /^(?:ret|returns?|returned|resp?|response|reply)$/.test(nameOf(column));
  const start = columns.find(
    (each, index) =>
      (usual[index] === 'start' || /^(?:call|request)$/.test(nameOf(each))) &&
      textsOf(each).some(isTime),
  );
  const hasEnd = columns.some((each, index) => usual[index] === 'end' && !isReply(each));
  const reply =
    columns.find((each, index) => isReply(each) && usual[index] === 'end') ??
    (start && /^(?:call|request|inv|sent)/.test(nameOf(start)) ? columns.find(isReply) : undefined);
  const roleOf = (column: TypedTableColumn, role: HeadingRole | undefined): HeadingRole | null => {
    const texts = textsOf(column);
    if (texts.length === 0) return role ?? 'note';
    if (column === start) return 'start';
    if (isReply(column)) return start && !hasEnd && column === reply ? 'end' : 'result';
    if (role === 'operation' && texts.every(parseStatus)) return 'status';
    if (
      !usual.includes('operation') &&
      role !== 'process' &&
      role !== 'key' &&
      texts.some((text) => text.length > 2 && dialect.isOperation(text)) &&
      role !== 'note'
    )
      return 'operation';
    if (nameOf(column) === 'node' && usual.filter((each) => each === 'process').length > 1)
      return 'note';
    // Beside a column of whole operations, another may give them names.
    const isLabel =
      role === 'operation' && !texts.some((text) => dialect.isOperation(text) || parseStatus(text));
    if (
      isLabel &&
      columns.some(
        (each, index) => usual[index] === 'operation' && textsOf(each).some(dialect.isOperation),
      )
    )
      return 'note';
    if (role !== undefined) return role;
    if (!usual.includes('process') && texts.every(dialect.isOwner)) return 'process';
    const isIndex =
      column === columns[0] &&
      !isFilled(column.heading) &&
      texts.every((text, index) => Number(text) === Number(texts[0]) + index);
    return isIndex || isProse(column, dialect) ? 'note' : null;
  };
  return withoutRivals(
    columns.map((column, index) => ({ ...column, role: roleOf(column, usual[index]) })),
  );
};

/** Assigns the roles in a table with a column for each process or transaction. */
export const assignStepRoles = (
  columns: readonly TypedTableColumn[],
  dialect: TableDialect,
): readonly TypedTableColumn[] => {
  const wordsOf = (text: string): readonly string[] => text.match(/\p{L}[\p{L}\p{N}_]*/gu) ?? [];
  const items = new Set(
    columns
      .flatMap(textsOf)
      .filter(dialect.isOperation)
      .flatMap((text) => wordsOf(text).slice(1)),
  );
  const roleOf = (column: TypedTableColumn, index: number): HeadingRole | null => {
    const [texts, heading] = [textsOf(column), column.heading.text];
    const usual = roleOfHeading(heading);
    if (dialect.isOwner(heading)) return 'steps';
    if (
      texts.length === 0 ||
      (usual === 'note' && !/^(?:server|replica|host|leader)$/i.test(heading))
    )
      return 'note';
    if (
      texts.some(dialect.isOperation) &&
      !(usual === 'time' && heading !== 'T' && heading !== 'N')
    )
      return heading === '' ||
        (usual && usual !== 'process' && usual !== 'note' && heading.length > 1)
        ? null
        : 'steps';
    if (usual === 'time') return 'time';
    // Textbooks trace an item's value beside the steps.
    const isTrace =
      wordsOf(heading).some((word) => items.has(word)) ||
      /\b(?:values?|database|state|sum|balance)\b/i.test(heading);
    if (isTrace && !texts.some((text) => /^\p{L}{2,}\d*$|^\p{L}+ \p{L}$/u.test(text)))
      return 'note';
    if (index === 0 && (heading === '' || usual === 'process' || texts.every(isTime)))
      return 'time';
    return isProse(column, dialect) ? 'note' : null;
  };
  return withoutRivals(
    columns.map((column, index) => ({ ...column, role: roleOf(column, index) })),
  );
};

/**
 * Gives columns the roles that the user chose.
 * @throws BadInput if there is no such column
 */
export const correctRoles = (
  columns: readonly TypedTableColumn[],
  { roles = [] }: TableCorrections,
): readonly TypedTableColumn[] =>
  roles.reduce((done, [name, role]) => {
    const index = /^\d+$/.test(name)
      ? Number(name) - 1
      : done.findIndex(({ heading }) => heading.text.toLowerCase() === name.toLowerCase());
    const column = done[index];
    if (column !== undefined) return done.with(index, { ...column, role });
    throw new BadInput(
      done[0]?.heading.line ?? 1,
      `the table has no column ${excerpt(name)}; give a heading, or a number from 1 to ${done.length}`,
    );
  }, columns);
