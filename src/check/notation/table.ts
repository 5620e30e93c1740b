import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import { BadCell, isFilled, type TypedTableCell } from '../tables/cell.ts';
import {
  columnWith,
  describeIgnored,
  type OperationsCellEntry,
  readEntries,
} from '../tables/entries.ts';
import { parseStatus } from '../tables/roles.ts';
import type { TableDialect, TypedTable } from '../tables/table.ts';
import { hasDashes, hasMarks } from './bars.ts';
import { readDrawing } from './drawing.ts';
import type { OperationInterval, ParsedHistoryLayout } from './layout.ts';
import { normalizeProcess } from './lines.ts';
import {
  describeStray,
  isVerb,
  readValue,
  scanOperations,
  type TypedOperation,
  VALUE,
} from './operations.ts';

const CONTINUATION = /^(?:\.{2,}|…|-*[>→])$/;
const READ = /^:?(?:\w+\.)?(?:r|get|load)(?![\w]*\.)/i;
const SWAP = /^:?(?:\w+\.)?c(?:as|ompare)/i;

const operationsIn = (text: string, cell: TypedTableCell): readonly TypedOperation[] => {
  if (CONTINUATION.test(text))
    throw new BadCell(
      cell,
      `${excerpt(text)} does not extend an operation, since a cell is one time slot; draw a longer one as in "P1: |--W(x)1--|"`,
    );
  const { operations, rest } = scanOperations(text.replaceAll('$', ' '));
  const column = rest.search(/[^\s,;]/);
  if (column >= 0) throw new BadCell(cell, describeStray(rest.slice(column)));
  return operations;
};

/** Returns the outcome that a result states. A read may return `true`, and a compare-and-swap `fail`. */
const statusInResult = ({ fields: { result, value }, operation }: OperationsCellEntry) => {
  const status = result && parseStatus(result.text);
  if (SWAP.test(operation.text) && status !== 'unknown') return undefined;
  const lacksValue =
    status === 'ok' &&
    READ.test(operation.text) &&
    !value &&
    scanOperations(operation.text).operations.length === 0;
  return lacksValue && !/^ok$/i.test(`${result?.text}`) ? undefined : status;
};

const statusOf = (entry: OperationsCellEntry) => {
  const { end, fields, operation } = entry;
  const [stated, implied] = [
    fields.status && parseStatus(fields.status.text),
    statusInResult(entry),
  ];
  if (fields.status && (stated === undefined || stated !== (implied ?? stated)))
    throw new BadCell(
      fields.status,
      `${excerpt(fields.status.text)} is not the status of this operation; write ok, fail if it had no effect, or timeout if it may have had one`,
    );
  const isOpen = end === Number.POSITIVE_INFINITY;
  const status = stated ?? implied ?? (isOpen && (fields.end || fields.time) ? 'unknown' : 'ok');
  if (isOpen && status === 'ok')
    throw new BadCell(
      operation,
      `a time is missing for ${excerpt(operation.text)}; give its end, or write "pending" there`,
    );
  return status;
};

/** Quotes a read's result such as `pending` if some write has that value, so that it is no status. */
const withWrittenWords = (
  entries: readonly OperationsCellEntry[],
): readonly OperationsCellEntry[] => {
  const written = new Set(
    entries.flatMap(({ fields, operation }) =>
      READ.test(operation.text) ? [] : (fields.value ?? operation).text.split(/\W+/),
    ),
  );
  return entries.map((entry) => {
    const { result, value } = entry.fields;
    const isValue =
      result &&
      !value &&
      written.has(result.text) &&
      READ.test(entry.operation.text) &&
      parseStatus(result.text);
    return isValue
      ? { ...entry, fields: { ...entry.fields, result: { ...result, text: `"${result.text}"` } } }
      : entry;
  });
};

/** A process may have a second row or column only to continue the first. Otherwise a second history may start there. */
const checkRepeatedNames = ({ columns }: TypedTable): void => {
  const lastSlots = new Map<string, number>();
  for (const { cells, heading, role } of columns) {
    if (role !== 'steps' || !cells.some(isFilled)) continue;
    if (cells.findIndex(isFilled) <= (lastSlots.get(heading.text) ?? -1))
      throw new BadCell(
        heading,
        `${excerpt(heading.text)} appears twice; keep one history in each file`,
      );
    lastSlots.set(heading.text, cells.findLastIndex(isFilled));
  }
};

/** Joins each row with the status `invoke` to the next row of its process, which completes it. */
const joinEvents = (entries: readonly OperationsCellEntry[]): readonly OperationsCellEntry[] => {
  const isCall = ({ fields }: OperationsCellEntry): boolean =>
    fields.status !== undefined && parseStatus(fields.status.text) === 'invoke';
  if (!entries.some(isCall)) return entries;
  const open = new Map<string, OperationsCellEntry>();
  const joined = entries
    .toSorted((a, b) => a.start - b.start)
    .flatMap((entry) => {
      const { fields, operation, owner } = entry;
      const call = open.get(owner);
      if (call === undefined && isCall(entry)) {
        open.set(owner, entry);
        return [];
      }
      const agrees = (role: 'key' | 'value'): boolean =>
        !fields[role] || fields[role].text === call?.fields[role]?.text;
      if (
        call?.operation.text !== operation.text ||
        isCall(entry) ||
        !agrees('key') ||
        !(READ.test(operation.text) || agrees('value'))
      )
        throw new BadCell(
          operation,
          `${excerpt(operation.text)} does not complete a call in progress at ${owner}; follow each invocation by its response`,
        );
      open.delete(owner);
      return { ...entry, start: call.start, fields: { ...call.fields, ...fields } };
    });
  return [...joined, ...open.values()];
};

const WORD = new RegExp(`^${VALUE}$`, 'u');

/** Returns the contents of the writes' value cells. */
const listWritten = (entries: readonly OperationsCellEntry[]): ReadonlySet<string> =>
  new Set(
    entries.flatMap(({ fields: { value }, operation }) =>
      value && !READ.test(operation.text) ? value.text : [],
    ),
  );

/** Puts an operation together from the cells of its row. */
const readOperations = (
  entry: OperationsCellEntry,
  written: ReadonlySet<string>,
): readonly TypedOperation[] => {
  const { key, result, status, value } = entry.fields;
  const text = entry.operation.text.replace(/^:/, '');
  const isSwap = SWAP.test(text);
  const isRepeat = result?.text === value?.text || statusInResult(entry) !== undefined;
  const returned =
    (isRepeat ? undefined : result?.text) ?? (isSwap && (status || result) ? 'ok' : '');
  const given =
    value && !(READ.test(text) && returned && readValue(value.text) === null) ? value.text : '';
  const isRead = READ.test(text);
  const data = isRead && given === '' ? returned : given;
  if (key && isVerb(text) && data !== '' && (returned === '' || returned === data)) {
    const typed = `${text}(${key.text},${data})`;
    const place = { text: typed, subscript: undefined, from: 0, to: typed.length - 1 };
    if (WORD.test(data) || written.has(data))
      return [
        {
          ...place,
          kind: isRead ? 'read' : 'write',
          key: key.text,
          value: WORD.test(data) ? readValue(data) : data,
        },
      ];
    // A remark beside a result, as in `1 (stale)`, must not become a value that nobody wrote.
    if (given !== '' || scanOperations(`R(x) ${data.replace('$', '')}`).rest.search(/[^\s,;]/) >= 0)
      throw new BadCell(
        (given === '' ? result : value) ?? key,
        `no row writes ${excerpt(data)}; give only the value that the read returned, or put it in single quotes`,
      );
  }
  const isStated =
    given !== '' &&
    text.includes('(') &&
    scanOperations(text).operations[0]?.value === readValue(given);
  const call =
    /^[\p{L}_-]+$/u.test(text) && (key || given || returned)
      ? `${text}(${[key?.text, isSwap ? given.replace(/^\[(\S+?),? (\S+)\]$/, '$1,$2') : given].filter(Boolean)})`
      : `${text} ${isStated ? '' : given}`;
  return operationsIn(`${call.trim()} ${returned}`.trim(), entry.operation).map((operation) => {
    if (key === undefined || operation.key === key.text) return operation;
    if (operation.key === '' && text.includes('(')) return { ...operation, key: key.text };
    throw new BadCell(
      key,
      `${excerpt(operation.text)} needs the key ${excerpt(key.text)} and a value, as in W(x)1`,
    );
  });
};

const intervalsOf = (
  entry: OperationsCellEntry,
  written: ReadonlySet<string>,
): readonly OperationInterval[] => {
  const { end, fields, operation: cell, owner, period, start } = entry;
  const status = statusOf(entry);
  if (status === 'fail' || (status !== 'ok' && READ.test(cell.text))) return [];
  return readOperations(entry, written).map((operation) => {
    if (owner === '' && operation.subscript === undefined)
      throw new BadCell(
        cell,
        `${excerpt(cell.text)} has no process; name one, such as P1, in a column "process"`,
      );
    const client = normalizeProcess(owner || `P${operation.subscript}`);
    return {
      client,
      line: cell.line,
      operation,
      start,
      end,
      period,
      cell: fields.result ?? fields.value ?? cell,
      isAbandoned: status !== 'ok',
    };
  });
};

/** With one cell for each process, the positions within the cells are all that shows time. */
const readAsDrawing = (entries: readonly OperationsCellEntry[]): ParsedHistoryLayout => {
  const layout = readDrawing(
    entries.map(({ operation, owner }) => ({
      number: operation.line,
      text: `${owner}:`.padEnd(40) + operation.raw,
    })),
  );
  const [unread] = layout.prose;
  if (unread === undefined) return layout;
  throw new BadInput(unread.number, describeStray(unread.text.replace(/^[^:]*:\s*/, '')));
};

const isDrawn = ({ operation }: OperationsCellEntry): boolean => {
  const { operations, rest } = scanOperations(operation.text);
  return (
    operations.length > 1 ||
    (operations.length === 1 && (hasMarks(rest) || hasDashes(rest) || /\d/.test(rest)))
  );
};

/**
 * Reads the history in a table.
 * @throws BadInput with line and reason
 */
export const readTable = (table: TypedTable, dialect: TableDialect): ParsedHistoryLayout => {
  const { columns, isTransposed, prose } = table;
  const outside = prose.find(
    ({ text }) =>
      !/^\s*(?:#|\\caption|(?:example|notation|note|legend|hint|question)\b)|\?\W*$|\b(?:means|denotes)\b/i.test(
        text,
      ) && scanOperations(text).operations.length > 0,
  );
  if (outside)
    throw new BadInput(
      outside.number,
      `${excerpt(outside.text.trim())} has an operation outside the table; move it into a row`,
    );
  const entries = joinEvents(withWrittenWords(readEntries(table, dialect)));
  const ignored = [...describeIgnored(table)];
  const notes: string[] = [];
  const isList = columnWith(table, 'steps') === undefined;
  const isDrawing = isList
    ? columns.every(({ role }) => role === 'process' || role === 'operation' || role === 'note') &&
      entries.some(isDrawn)
    : isTransposed && new Set(entries.map(({ operation }) => operation.column)).size === 1;
  if (isDrawing) {
    const layout = readAsDrawing(entries);
    return { ...layout, prose, ignored };
  }
  checkRepeatedNames(table);
  const written = listWritten(entries);
  const read = entries.map((entry) => intervalsOf(entry, written));
  const [omitted, ...others] = entries.filter((_, index) => read[index]?.length === 0);
  if (omitted)
    ignored.push(
      `failed operations and unanswered reads are left out: line ${omitted.operation.line}${others.length > 0 ? ` and ${others.length} more` : ''}`,
    );
  if (
    columnWith(table, 'start') &&
    entries.every(({ end, start }) => end === start) &&
    !columnWith(table, 'end')
  )
    notes.push('there is no column "end", so each operation ends when it starts');
  const intervals = read.flat();
  if (!isList)
    return {
      timing: isTransposed ? 'cells' : 'rows',
      intervals: intervals.sort((a, b) => a.line - b.line),
      prose,
      notes,
      ignored,
    };
  return {
    timing: (columnWith(table, 'start') ?? columnWith(table, 'time')) ? 'times' : 'lines',
    intervals,
    prose,
    notes,
    ignored,
  };
};
