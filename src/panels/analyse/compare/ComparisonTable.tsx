import { memo } from 'react';
import { startOf } from '../../../compare/runs/run-start.ts';
import { shownClaim } from '../../../compare/table/claims.ts';
import type {
  CheckedClaim,
  ComparisonColumn,
  ProtocolComparison,
  RunReference,
} from '../../../compare/table/comparison.ts';
import { formatRedundancy } from '../../../compare/table/format.ts';
import { textbookTitleOf } from '../../../compare/table/replication.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import type { ComparisonRow } from '../../../sim/protocol/evaluation.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { navigateToRun } from '../../common/open-run.ts';
import { useAsyncAction } from '../../common/use-async.ts';
import {
  cellDisplayLines,
  comparisonCellToneOf,
  durationBarFraction,
  runLinksOfCell,
  visibleRows,
} from './cell-style.ts';
import styles from './MeasuredComparisonTable.module.css';

interface ComparisonTableProps {
  readonly comparison: ProtocolComparison;
  /** If true, the table has only the main rows and short column titles, so that it fits a slide. */
  readonly isBrief: boolean;
}

/** The table of results, with one column per protocol. */
export const ComparisonTable = memo(({ comparison, isBrief }: ComparisonTableProps) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it sideways
  <div className={styles['scroll']} tabIndex={0} role="region" aria-label="Results table">
    <table className={styles['table']}>
      <thead>
        <tr>
          <td />
          {comparison.columns.map((column) => (
            <th key={column.title} scope="col">
              {(isBrief && textbookTitleOf(column.contender)) || column.title}
              <span className={styles['note']}>{column.deployment?.variant}</span>
              <span className={styles['note']}>{formatRedundancy(column)}</span>
              <span className={styles['note']}>Timeouts: {column.timeouts.join(', ')}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {visibleRows(comparison.columns, isBrief).map(({ explanation, id, title }) => (
          <tr key={id}>
            <th scope="row" {...tipAttributes({ tip: explanation })}>
              {title}
            </th>
            {comparison.columns.map((column) => (
              <Cell
                key={column.title}
                comparison={comparison}
                column={column}
                row={id}
                title={title}
              />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </div>
));

interface CellProps {
  readonly comparison: ProtocolComparison;
  readonly column: ComparisonColumn;
  readonly row: ComparisonRow;
  readonly title: string;
}

const Cell = ({ column, comparison, row, title }: CellProps) => {
  const cell = column.cells[row];
  const [main, worst] = runLinksOfCell(cell);
  const share = durationBarFraction(row, column, comparison.columns);
  const [text, note] = cellDisplayLines(cell);
  const claim = shownClaim(column, row);
  const action = useAsyncAction();
  const open = (shown: RunReference): void =>
    action.open(
      () => startOf(comparison.order, column.contender, shown, loadProtocol),
      ({ protocol, ...opening }) => navigateToRun(protocol, opening),
    );
  return (
    <td>
      {action.error !== undefined && <span role="alert">{action.error}</span>}
      <div className={styles['cell']}>
        {main === undefined ? (
          <span className={styles['text']} data-tone="none">
            {text}
          </span>
        ) : (
          <button
            type="button"
            className={styles['text']}
            data-tone={comparisonCellToneOf(cell)}
            aria-label={`${title}, ${column.title}: ${text}. Open ${main.label}`}
            {...tipAttributes({ tip: `Open ${main.label}` })}
            onClick={() => open(main.shown)}
          >
            {share !== null && (
              <span
                className={styles['bar']}
                style={{ width: `${Math.max(0.06, share) * 3}rem` }}
              />
            )}
            {text}
          </button>
        )}
        {worst !== undefined && (
          <button
            type="button"
            className={styles['worst']}
            aria-label={`Open worst run: ${title}, ${column.title}`}
            onClick={() => open(worst.shown)}
          >
            Open worst run
          </button>
        )}
      </div>
      {note !== undefined && (
        <span className={styles['note']} data-evidence={comparisonCellToneOf(cell) === 'poor'}>
          {note}
        </span>
      )}
      {claim !== undefined && <Textbook claim={claim} />}
    </td>
  );
};

const Textbook = ({ claim: { says, source, why } }: { readonly claim: CheckedClaim }) => (
  <span className={styles['note']} {...tipAttributes({ tip: `${source.title}, ${source.place}.` })}>
    <i>Textbook:</i> {says}
    {why !== null && `. ${why}`}
  </span>
);
