import {
  type ComparisonCell,
  type ComparisonColumn,
  measures,
  type RunReference,
} from '../../../compare/table/comparison.ts';
import { type CellLines, cellLines } from '../../../compare/table/format.ts';
import type { ComparisonRow } from '../../../sim/protocol/evaluation.ts';

/** Returns a cell's colour. Green is reserved for guarantees: the absence of a violation is neutral. */
export const comparisonCellToneOf = (cell: ComparisonCell): 'good' | 'fair' | 'poor' | 'plain' => {
  switch (cell.kind) {
    case 'pending':
    case 'none':
      return 'plain';
    case 'answer':
      return cell.is;
    case 'consistency':
      if (cell.brokenPromise !== null) return 'poor';
      if (cell.broke !== null) return 'fair';
      return cell.guarantees.length > 0 ? 'good' : 'plain';
    case 'number':
      if (cell.unit === 'percent') return cell.spread.mean >= 1 ? 'fair' : 'plain';
      if (cell.unit === 'flag' && cell.spread.max > 0) return 'poor';
      return cell.guaranteed ? 'good' : 'plain';
  }
};

/** Returns the runs that a cell opens: a representative one, then the worst if it is of interest. */
export const runLinksOfCell = (
  cell: ComparisonCell,
): readonly { readonly shown: RunReference; readonly label: string }[] => {
  switch (cell.kind) {
    case 'pending':
    case 'none':
      return [];
    case 'answer':
    case 'consistency':
      return [{ shown: cell.shown, label: 'an example run' }];
    case 'number': {
      const { median, spread, unit, worst } = cell;
      if (unit === 'flag') return [{ shown: worst, label: 'an example run' }];
      const typical = { shown: median, label: 'the median run' };
      return unit !== 'count' && spread.min < spread.max
        ? [typical, { shown: worst, label: 'the worst run' }]
        : [typical];
    }
  }
};

/** Returns a duration as a share of the longest in its row; null if the cell gets no bar. */
export const durationBarFraction = (
  row: ComparisonRow,
  column: ComparisonColumn,
  columns: readonly ComparisonColumn[],
): number | null => {
  const lengthOf = ({ cells: { [row]: cell } }: ComparisonColumn): number =>
    cell.kind === 'number' && cell.unit === 'micros' ? cell.spread.p50 : 0;
  const length = lengthOf(column);
  return length === 0 ? null : length / Math.max(...columns.map(lengthOf));
};

/** Formats a cell for the page, keeping each number on one line with its unit. */
export const cellDisplayLines = (cell: ComparisonCell): CellLines => {
  if (cell.kind === 'none') return [cell.reason];
  const [value, ...note] = cellLines(cell);
  return [value.replace(/(\d) (µs|ms|s)\b/g, '$1\u00a0$2'), ...note];
};

const slideRows: readonly ComparisonRow[] = [
  'consistency',
  'lostWrites',
  'blocked',
  'withoutWrites',
  'inDoubt',
  'writeLatency',
  'failedRequests',
  'saturation',
  'writeMessages',
];
const ROWS_PER_SLIDE = 7;

/** Returns the rows that apply to at least one column; for a slide, only the most important. */
export const visibleRows = (
  columns: readonly ComparisonColumn[],
  isBrief: boolean,
): typeof measures => {
  const rows = measures.filter(({ id }) => columns.some(({ cells }) => cells[id].kind !== 'none'));
  return isBrief
    ? rows
        .filter(
          ({ id }) =>
            slideRows.includes(id) &&
            columns.some(({ cells }) => !['none', 'pending'].includes(cells[id].kind)),
        )
        .slice(0, ROWS_PER_SLIDE)
    : rows;
};
