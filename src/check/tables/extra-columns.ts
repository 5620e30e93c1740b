import { isFilled, type TypedTableCell } from './cell.ts';
import { type HeadingRole, parseHeading, roleOfHeading } from './headings.ts';
import { parseStatus } from './roles.ts';
import type { TableDialect, TypedTableColumn } from './table.ts';
import { isTime } from './times.ts';

/** Headings that say where or how an operation ran. */
const METADATA =
  /\b(?:node|coordinator|shard|partition|port|ip|bytes|size|attempts?|retry|retries|hops|cached?|level|consistency|phase|trace|marks|points)\b/;
/** Headings that may divide one key into several objects. */
const SCOPE = /\b(?:table|namespace|keyspace|bucket|db|database|field|column|run|trial|history)\b/;
const OUTCOME =
  /\b(?:err|exception|fail|timeout|timed|abort|lost|code|status|http|success|ack|commit|applied|skew|offset|drift|init)/;
const FAILURE =
  /\b(?:err|fail|timed?[ _-]?out|abort|commit\b|roll|reject|refus|crash|pending|unknown|unavailable|lost|invoke|info\b|wait|block)/i;

/** Narrower than `FAILURE`, because notes also speak of lost updates and failover. */
const UNFINISHED =
  /\b(?:error|exception|fail(?:s|ed|ure)?|time[ds]?[ _-]?out|abort(?:s|ed)?|roll(?:s|ed)? ?back|rejected|refused|denied|crash(?:e[sd])?|pending|unknown|unavailable|block(?:s|ed)|wait(?:s|ing)?|(?<=^|(?:ack|reply|response|request|message) (?:is |was )?)lost$|dropped|(?:no|not|never) (?:ack|answer|repl|respon|return|complet|appl)\w*)\b/i;
/** A lock request that waits, or an abort, needs no note to be read correctly. */
const LOCK_OR_ABORT = /lock|abort|roll|^(?:a\d*$|(?:[rwsx]?l|[sx])\d* ?[([])/i;

/** Returns a column's first cell that says that the operation in its row may not have completed. */
export const findOutcome = (
  { cells }: TypedTableColumn,
  columns: readonly TypedTableColumn[],
): TypedTableCell | undefined =>
  cells.find(({ text }, row) => {
    if (!UNFINISHED.test(text)) return false;
    const textsUnder = (...roles: readonly (HeadingRole | null)[]): readonly string[] =>
      columns.flatMap((each) => (roles.includes(each.role) && each.cells[row]?.text) || []);
    return (
      textsUnder('steps', 'operation').some((step) => !LOCK_OR_ABORT.test(step)) &&
      !textsUnder('status', 'result', 'end').some(parseStatus)
    );
  });

/** Takes its role from each column of notes that states an outcome, so that the user has to choose one. */
export const questionNotes = (columns: readonly TypedTableColumn[]): readonly TypedTableColumn[] =>
  columns.map((column) =>
    column.role === 'note' && findOutcome(column, columns) ? { ...column, role: null } : column,
  );

/** Returns whether a word such as `timeout` says that an operation gave no result. */
export const isFailureWord = (word: string): boolean =>
  UNFINISHED.test(word) ||
  parseStatus(word) === 'unknown' ||
  /^err$|error|exception|timed?_?out|refused/i.test(word);

/** Returns whether rows that agree in the first column also agree in the second. */
const determines = (first: TypedTableColumn | undefined, second: TypedTableColumn): boolean => {
  const texts = new Map(second.cells.map(({ text }, row) => [first?.cells[row]?.text, text]));
  return second.cells.every(({ text }, row) => texts.get(first?.cells[row]?.text) === text);
};

const couldAffectVerdict = (
  column: TypedTableColumn,
  byRole: ReadonlyMap<HeadingRole | null, TypedTableColumn>,
  { isOperation }: TableDialect,
): boolean => {
  const { name } = parseHeading(column.heading.text);
  const usual = roleOfHeading(column.heading.text);
  const texts = [...new Set(column.cells.filter(isFilled).map(({ text }) => text))];
  const isStep = (text: string): boolean =>
    (byRole.has('steps') || text.length > 2) && isOperation(text);
  if (name === '' || texts.some((text) => FAILURE.test(text) || isStep(text))) return true;
  if (OUTCOME.test(name))
    return !texts.every(
      (text) =>
        /^(?:ok|none)$/i.test(text) || (/code|status|http/.test(name) && /^20[014]$/.test(text)),
    );
  // Any other column here may be a process whose steps are mistyped.
  if (byRole.has('steps'))
    return !METADATA.test(name) && (usual !== 'duration' || byRole.has('time'));
  const owners = byRole.get('process');
  if (usual === 'process' && owners)
    return !determines(owners, column) || !(name === 'user' || determines(column, owners));
  if (usual !== undefined) return true;
  if (SCOPE.test(name)) return !determines(byRole.get('key'), column);
  const varies = !determines(undefined, column);
  const namesKeys =
    byRole.has('key') ||
    byRole.get('operation')?.cells.every(({ text }) => /^$|[([]\p{L}|\w\.\p{L}/u.test(text));
  const couldBeKey = varies && !namesKeys;
  if (METADATA.test(name)) return couldBeKey && /shard|partition/.test(name);
  const couldBeTime =
    !byRole.has('end') &&
    !byRole.has('duration') &&
    texts.some((text) => isTime(text) || /^\W*\d/.test(text));
  const couldBeDate =
    varies &&
    (/\b(?:date|day)\b/.test(name) || texts.some((text) => /^\d+[-/]\d+[-/]\d+$/.test(text)));
  const couldBeStatus = texts.some((text) => /^(?:no?|false|[✗✘×])$/i.test(text));
  const couldBeResult =
    !byRole.has('result') &&
    (/\b(?:observed|actual|got|seen|read|answer)\b/.test(name) ||
      column.cells.some(
        (cell, row) =>
          isFilled(cell) && /^(?:nil|null|none)$/i.test(`${byRole.get('value')?.cells[row]?.text}`),
      ));
  return couldBeKey || couldBeTime || couldBeDate || couldBeStatus || couldBeResult;
};

/** Makes notes of the columns without a role, except those that could hold a step, time, key, result or outcome. */
export const ignoreExtraColumns = (
  columns: readonly TypedTableColumn[],
  dialect: TableDialect,
): readonly TypedTableColumn[] => {
  const byRole = new Map(columns.map((column) => [column.role, column]));
  return columns.map((column) =>
    column.role !== null ||
    findOutcome(column, columns) ||
    couldAffectVerdict(column, byRole, dialect)
      ? column
      : { ...column, role: 'note' },
  );
};
