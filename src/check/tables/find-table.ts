import { blankBullet, type HistoryTextLine, splitLabel } from '../notation/lines.ts';
import { createCell, type Grid, isFilled, transpose } from './cell.ts';
import { restoreTabs } from './collapsed.ts';
import { ignoreExtraColumns, questionNotes } from './extra-columns.ts';
import { isListHeading, roleOfHeading } from './headings.ts';
import { findDirection, separateNames } from './orientation.ts';
import { assignListRoles, assignStepRoles, correctRoles } from './roles.ts';
import {
  alignRow,
  SEPARATORS,
  type Separator,
  splitRows,
  type TypedTableRow,
  toGrid,
} from './split-cells.ts';
import {
  refuseCorrections,
  type TableCorrections,
  type TableDialect,
  type TypedTable,
  type TypedTableColumn,
} from './table.ts';
import { isTime } from './times.ts';

const RULE = /^[\s|+:,;&=_\u2500-\u257f-]+$/;
const COMMENT = /^\s*#(?!\s*[,;|&\t]| +(?:T\d+ +T\d| \S))/;
const CAPTION =
  /^\s*(?:\\caption|(?:fig(?:ure)?|table|schedule|history|question|exercise|source|hint|note(?=:))\b)/i;
/** A step that names its own process or transaction, as the steps of a list do. */
const NUMBERED_STEP = /^\W*\p{L}+_?T?[\d₀-₉]+(?: ?[([]|$)/u;
/** A short last line that is indented, or resembles `Wrte B` or `comit`, is a row and not a remark. */
const MISTYPED_STEP = /^\s|\w ?[([]|=|\bT\d| \w\W*$|^[rw]\w* \w+\W*$|^(?:[rwc]|ab|fail)\w*\W*$/i;
/** The heading is among this many rows. */
const MAX_PREAMBLE = 200;
const MAX_ALIGNED_COLUMNS = 200;

const textsOf = ({ cells }: TypedTableRow): readonly string[] =>
  cells.filter(isFilled).map(({ text }) => text);
const afterLabel = (text: string): string => splitLabel(blankBullet(text))?.body.trim() ?? '';

const hasOperation = (row: TypedTableRow, { isOperation }: TableDialect): boolean =>
  textsOf(row).some((text) => isOperation(text) || isOperation(afterLabel(text)));

/** Returns whether a line is a title, question or sentence, and so cannot be a mistyped row. */
const isRemark = (row: TypedTableRow, separator: Separator, dialect: TableDialect): boolean => {
  const [first = '', ...others] = textsOf(row);
  const text = [first, ...others].join(' ');
  if (row.cells.length > 1 && '|&'.includes(separator)) return false;
  if (
    !isFilled(row.cells[0]) ||
    dialect.isOwner(first) ||
    (others.length > 0 && !first.includes(' '))
  )
    return false;
  if (dialect.isOperation(first)) return false;
  if (/[^=: ] ?\?$/.test(text) || (CAPTION.test(text) && !hasOperation(row, dialect))) return true;
  if (
    hasOperation(row, dialect) ||
    /\w[([]|:=|T_?\d+ (?:\w+ )?(?:abort|commit|roll|fail|read|write)/.test(text)
  )
    return false;
  return /\p{L}{2},? \S+ \S*\p{L}|\p{L}{3}[.:]/u.test(text.slice(0, 500));
};

/** The rows of a table, and whether the first of them is a heading. */
interface Extent {
  readonly rows: readonly TypedTableRow[];
  readonly hasHeading: boolean;
}

const findExtent = (
  all: readonly TypedTableRow[],
  separator: Separator,
  dialect: TableDialect,
): Extent | null => {
  const isData = (row: TypedTableRow): boolean => !isRemark(row, separator, dialect);
  const top = all.slice(0, MAX_PREAMBLE);
  const first = top.findIndex((row) => hasOperation(row, dialect) && isData(row));
  const isHeading = (row: TypedTableRow): boolean => {
    const texts = textsOf(row);
    if (isListHeading(texts)) return true;
    const isField = roleOfHeading(texts[0] ?? '') === 'process';
    return (
      (isField || texts.filter(dialect.isOwner).length > 1) &&
      texts.length > 1 &&
      isData(row) &&
      !texts.some((text) => text.length > 1 && dialect.isOperation(text))
    );
  };
  const named = top.findIndex(isHeading);
  const above = top
    .slice(0, Math.max(0, first))
    .findLastIndex((row) => textsOf(row).length > 1 && isData(row));
  const heading = named >= 0 ? named : above;
  if (heading < 0 && first < 0) return null;
  const [corner = '', ...labels] = top[heading] ? textsOf(top[heading]) : [];
  // In `P1,Wx`, the first row has a mistake and is no heading.
  const isRow =
    named < 0 &&
    dialect.isOwner(corner) &&
    dialect.isOwner(top[first]?.cells.find(isFilled)?.text ?? '');
  const isTitle =
    named < 0 &&
    ',; '.includes(separator) &&
    labels.length + 1 < (top[first]?.cells.length ?? 0) - 1;
  let start = heading < 0 || (isTitle && !isRow) ? first : heading;
  const hasHeading = start === heading && !isRow;
  const isField = (row: TypedTableRow | undefined): boolean =>
    row !== undefined &&
    textsOf(row).length > 1 &&
    (roleOfHeading(textsOf(row)[0] ?? '') !== undefined ||
      (!hasHeading && dialect.isOwner(textsOf(row)[0] ?? '')));
  const isSideways = isListHeading(top.filter(isField).map((row) => textsOf(row)[0] ?? ''));
  while ((isSideways || !hasHeading) && isField(top[start - 1])) start -= 1;
  const last = all.findLastIndex(
    (row) =>
      isData(row) &&
      (row.cells.length > 1 || hasOperation(row, dialect) || MISTYPED_STEP.test(row.line.text)),
  );
  const rows = all.slice(start, last + 1);
  return rows.length > Number(hasHeading) ? { rows, hasHeading } : null;
};

/** Returns whether tabs line the text up on screen, so that counting them would give the wrong column. */
const isAlignedByEye = (
  [heading, ...body]: readonly TypedTableRow[],
  { isOperation }: TableDialect,
): boolean =>
  body.some(({ cells }) =>
    cells.some(
      ({ raw, text }, index) =>
        (isOperation(text) &&
          !isFilled(heading?.cells[index]) &&
          /\t\t/.test(`${heading?.line.text}`)) ||
        (cells.length < (heading?.cells.length ?? 0) && text !== '' && / {2}\S/.test(raw)) ||
        (isOperation(text) && /^ {4}/.test(raw)),
    ),
  );

const columnsOf = (grid: Grid): readonly TypedTableColumn[] =>
  grid.flatMap(([heading, ...cells]) => (heading ? { heading, cells, role: null } : []));

/** Supplies the heading of rows such as `P1,W(x)1,0,10` or `T1,read,A`. */
const withImpliedHeading = (grid: Grid): Grid | null => {
  const rows = grid.map((row) => row.filter(isFilled));
  const headed = (body: Grid, ...names: readonly string[]): Grid => [
    ['process', 'operation', ...names].map((name) => createCell(name, grid[0]?.[0]?.line ?? 1)),
    ...body,
  ];
  if (rows.every((row) => row.length === 4 && row.slice(2).every(({ text }) => isTime(text))))
    return headed(rows, 'start', 'end');
  const isSplit = grid.every(
    ([, verb, key, ...rest]) =>
      rest.length === 0 && /^\w+ (?:\p{L}\w*)?$/u.test(`${verb?.text} ${key?.text ?? '-'}`),
  );
  return isSplit && grid.some(([, verb]) => /^(?:read|write)$/i.test(`${verb?.text}`))
    ? headed(grid, 'key')
    : null;
};

/** Returns whether aligned rows have each cell under one heading of a time axis. Otherwise they are a drawing. */
const fitsAxis = (body: readonly TypedTableRow[], headings: TypedTableRow['cells']): boolean =>
  roleOfHeading(headings[0]?.text ?? '') === 'time' &&
  body.every(({ cells }) =>
    cells.every(
      ({ column, raw }) =>
        headings.findLast((each) => each.column < column + raw.length)?.column === column,
    ),
  );

const readWith = (
  lines: readonly HistoryTextLine[],
  separator: Separator,
  dialect: TableDialect,
  corrections: TableCorrections,
): TypedTable | null => {
  const content = lines.filter(({ text }) => !COMMENT.test(text));
  const marks = separator === ' ' ? [' ', '\t'] : [separator];
  if (!content.slice(0, MAX_PREAMBLE).some(({ text }) => marks.some((mark) => text.includes(mark))))
    return null;
  const extent = findExtent(splitRows(content, separator), separator, dialect);
  if (extent === null) return null;
  const { hasHeading, rows } = extent;
  const headings = rows[0]?.cells.filter(isFilled) ?? [];
  if (separator === ' ' && (!hasHeading || headings.length > MAX_ALIGNED_COLUMNS)) return null;
  const typed = toGrid(
    separator === ' ' ? rows.map((row) => alignRow(row, headings, dialect.isOperation)) : rows,
  );
  const grid = (hasHeading ? null : withImpliedHeading(typed)) ?? typed;
  const isListDown = isListHeading(grid[0]?.map(({ text }) => text) ?? []);
  const isList = isListDown || isListHeading(grid.map(([first]) => first?.text ?? ''));
  const direction = isListDown
    ? 'down'
    : isList || !hasHeading
      ? 'right'
      : findDirection(grid, dialect);
  if (!isList) {
    const body = rows.slice(Number(hasHeading)).filter((row) => hasOperation(row, dialect));
    const starts = body.map(({ cells }) =>
      separator === ' ' && (cells[0]?.column ?? 0) > 4 ? '' : (cells[0]?.text ?? ''),
    );
    const isListed = (text: string): boolean =>
      dialect.isOperation(text)
        ? direction === 'right' || NUMBERED_STEP.test(blankBullet(text))
        : !dialect.isOwner(text) &&
          /\w ?[([]|[:=] ?\S*\p{L}|[\d)] (?:read|write)/u.test(text) &&
          !isTime(text);
    if (body.length === 0 && headings.filter(({ text }) => dialect.isOwner(text)).length < 2)
      return null;
    if (
      ',; '.includes(separator) &&
      body.length > 0 &&
      (direction === 'right' ? starts.some(isListed) : starts.every(isListed))
    )
      return null;
    if (
      direction === 'right' &&
      ((separator === ' ' && !fitsAxis(body, headings)) ||
        body.some(({ cells }) => cells.length < 2))
    )
      return null;
    if (direction !== 'right' && separator === '\t' && isAlignedByEye(rows, dialect)) return null;
    if (
      direction !== 'right' &&
      separator === '|' &&
      body.some(({ cells, line }) => cells.length < 2 && /^\s{2}/.test(line.text))
    )
      return null;
    if (dialect.isOtherLayout(body, separator, hasHeading)) return null;
  }
  const isTransposed = (direction === 'right') !== (corrections.transpose === true);
  const bare = columnsOf(
    !isTransposed ? transpose(grid) : isList ? grid : separateNames(grid, dialect),
  );
  const isAmbiguous =
    direction === 'either' && !corrections.transpose && !corrections.roles?.length;
  const columns = (isList ? assignListRoles : assignStepRoles)(bare, dialect).map(
    (column, index) => (isAmbiguous && index === 0 ? { ...column, role: null } : column),
  );
  const [first = 0, last = 0] = [rows[0]?.line.number, rows.at(-1)?.line.number];
  const prose = lines.filter(
    ({ number, text }) => number < first || number > last || COMMENT.test(text),
  );
  return {
    columns: isAmbiguous
      ? columns
      : ignoreExtraColumns(correctRoles(questionNotes(columns), corrections), dialect),
    separator,
    isTransposed,
    isAmbiguous,
    prose,
  };
};

/**
 * Finds the table in a text, and the role of each column. Returns null if the text has another layout.
 * @throws BadInput if the table is too large, or a correction does not fit it
 */
export const findTable = (
  lines: readonly HistoryTextLine[],
  dialect: TableDialect,
  corrections: TableCorrections = {},
): TypedTable | null => {
  const content = restoreTabs(lines.filter(({ text }) => !RULE.test(text)));
  const table = SEPARATORS.reduce<TypedTable | null>(
    (found, separator) => found ?? readWith(content, separator, dialect, corrections),
    null,
  );
  if (table === null) refuseCorrections(corrections);
  return table;
};
