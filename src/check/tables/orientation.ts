import { blankBullet, splitLabel } from '../notation/lines.ts';
import { createCell, type Grid, isFilled, type TypedTableCell, transpose } from './cell.ts';
import { roleOfHeading } from './headings.ts';
import type { TableDialect } from './table.ts';
import { isTime } from './times.ts';

/** Ranks labels by how surely they name processes or transactions, and not times. */
const rankLabels = (labels: readonly string[], { isOperation, isOwner }: TableDialect): number => {
  const named = labels.filter((label) => label !== '');
  if (named.length === 0 || named.some(isOperation)) return -1;
  if (named.every((label) => /^T_?[\d₀-₉]+:?$/.test(label))) return isOwner('P1') ? 2 : 4;
  if (named.some(isTime)) return named.every(isOwner) ? 1 : 0;
  return named.some(isOwner) ? 4 : 3;
};

/** Decides from the labels above and beside the operations which way time runs in a grid with a heading. */
export const findDirection = (
  [heading = [], ...body]: Grid,
  dialect: TableDialect,
): 'down' | 'right' | 'either' => {
  const countSteps = (cells: readonly TypedTableCell[]): number =>
    cells.filter(({ text }) => dialect.isOperation(text)).length;
  const corner = heading[0]?.text ?? '';
  if (dialect.isOwner(corner)) return 'down';
  const [rows, columns] = [body.filter(countSteps), transpose(body)];
  const top = rankLabels(
    heading.filter((_, index) => countSteps(columns[index] ?? [])).map(({ text }) => text),
    dialect,
  );
  const labels = rows.map(
    ([first, second]) => (second && dialect.isOwner(second.text) ? second : first)?.text ?? '',
  );
  const left = rankLabels(labels, dialect);
  if (left >= 0 && roleOfHeading(corner) === 'process' && (top < 2 || top <= left || top === 3))
    return 'right';
  if (top !== left) return top > left ? 'down' : 'right';
  if (heading.length === 2) return 'right';
  const isOneAtATime =
    rows.every((row) => countSteps(row) === 1) && columns.some((each) => countSteps(each) > 1);
  return roleOfHeading(corner) === 'time' && isOneAtATime ? 'down' : 'either';
};

/** Gives each row's name a cell of its own, without a spreadsheet's row number before it or an operation after it. */
export const separateNames = (grid: Grid, { isOperation, isOwner }: TableDialect): Grid => {
  const body = grid.filter((row) => row.some(({ text }) => isOperation(text)));
  const isNumbered =
    body.length > 0 &&
    body.every(([first, second]) => /^\d+$/.test(`${first?.text}`) && isOwner(`${second?.text}`));
  const rows = grid.map((row) => {
    const [first = createCell('', 1), ...rest] = row.slice(isNumbered ? 1 : 0);
    const text = blankBullet(first.text).trim();
    const label = isOperation(text) ? null : splitLabel(text);
    const own =
      label !== null && (label.hasColon || isOperation(label.body.trim())) && !isOwner(text)
        ? label
        : null;
    return [
      { ...first, text: own?.client ?? text },
      createCell(own?.body ?? '', first.line, first.column),
      ...rest,
    ];
  });
  return rows.some((row) => isFilled(row[1])) ? rows : rows.map((row) => row.toSpliced(1, 1));
};
