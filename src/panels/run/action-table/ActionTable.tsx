import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { formatCount } from '../../../kit/presentation/words.ts';
import type { PairActionRow, PairResultCell } from '../../../narration/pairs.ts';
import { formatWaitDuration } from '../../../narration/results.ts';
import { keysOf } from '../../../sim/clients/operation.ts';
import { PresentIcon } from '../../../ui/icons.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './ActionTable.module.css';

/** The bar of an unanswered request is capped at this multiple of the longest answered request's bar. */
const HEADROOM = 1.5;

interface ResultCellProps {
  readonly cell: PairResultCell | null;
  /** The waiting time that corresponds to a full-width bar. */
  readonly scaleMicros: number;
  readonly children: ReactNode;
}

/**
 * Returns the word to put before a waiting time: "after" for a request that timed out, "in" or nothing otherwise.
 * Without it, a value that was read would run into the time.
 */
const waitWordOf = ({ answer, request }: PairResultCell): string => {
  if (request?.outcome === 'unknown') return 'after ';
  return request && !answer?.values ? '' : 'in ';
};

const ResultCell = ({ cell, children, scaleMicros }: ResultCellProps) => {
  if (cell === null)
    return (
      <td>
        <small>not in this cluster</small>
      </td>
    );
  const { answer, detail, isSlow, messages, request, text, waitMicros } = cell;
  const { tone } = cell;
  return (
    <td data-slow={isSlow}>
      {text && <b data-tone={tone}>{answer?.values ? <bdi translate="no">{text}</bdi> : text}</b>}{' '}
      {waitMicros !== undefined && (
        <span
          className={styles['time']}
        >{`${waitWordOf(cell)}${formatWaitDuration(waitMicros)}`}</span>
      )}{' '}
      {request && waitMicros !== undefined && (
        <span
          className={styles['bar']}
          data-answered={isAnswered(cell)}
          style={{ width: `${100 * Math.min(1, waitMicros / scaleMicros)}%` }}
        />
      )}
      <small>
        {[detail, messages && formatCount(messages, 'message')].filter(Boolean).join(', ')}
      </small>
      {children}
    </td>
  );
};

const isAnswered = ({ answer }: PairResultCell): boolean =>
  answer !== undefined && answer.reply !== 'none';

/**
 * Returns the waiting time that fills a bar. That is the longest wait, but at most `HEADROOM` times the longest
 * answered one, because a client that gave up would dwarf the others.
 */
const findScale = (rows: readonly PairActionRow[]): number => {
  const cells = rows.flatMap((row) => row.cells.flatMap((cell) => (cell?.request ? cell : [])));
  const longest = (some: readonly PairResultCell[]): number =>
    Math.max(1, ...some.map(({ waitMicros = 0 }) => waitMicros));
  return Math.min(longest(cells), HEADROOM * longest(cells.filter(isAnswered)));
};

/** The title of an action's row. If all requests use the same key, a write omits the key, as in "c1 writes milk". */
const RowTitle = ({
  hasOneKey,
  row: { action, client, title },
}: {
  readonly hasOneKey: boolean;
  readonly row: PairActionRow;
}) =>
  hasOneKey && action.kind === 'operation' && action.operation.kind === 'put' ? (
    <>
      {client} writes{' '}
      <b>
        <bdi translate="no">{action.operation.value}</bdi>
      </b>
    </>
  ) : (
    <SentenceWithValues text={title} />
  );

interface ActionTableProps {
  readonly titles: readonly string[];
  readonly rows: readonly PairActionRow[];
  /**
   * Called when the user clicks a row. The caller shows what the row's request waited for, or goes back to the row's
   * action.
   */
  readonly onChoose?: (row: PairActionRow) => void;
  /** Opens one cluster alone at a cell's request. */
  readonly onOpenAlone?: ((side: number, cell: PairResultCell) => void) | undefined;
  /** Content to render below the last row. */
  readonly children?: ReactNode;
}

/** What happened in several clusters: a row for each action, highlighted where the results differ. */
export const ActionTable = ({
  children,
  onChoose,
  onOpenAlone,
  rows,
  titles,
}: ActionTableProps) => {
  const hasOneKey =
    new Set(
      rows.flatMap(({ action }) => (action.kind === 'operation' ? keysOf(action.operation) : [])),
    ).size === 1;
  const scaleMicros = findScale(rows);
  const scroller = useRef<HTMLElement>(null);
  const newest = JSON.stringify([
    rows.length,
    rows.map(({ cells }) => cells.map((cell) => [cell?.text, cell?.detail])),
    Boolean(children),
  ]);
  useLayoutEffect(() => {
    void newest;
    const { current } = scroller;
    if (current === null) return;
    // Scroll to the newest row whenever the table resizes. The observer also fires once at the start, so no separate
    // call is needed.
    const observer = new ResizeObserver(() => {
      current.scrollTop = current.scrollHeight;
      current.querySelector('[data-row]:focus-visible')?.scrollIntoView({ block: 'nearest' });
    });
    observer.observe(current);
    return () => observer.disconnect();
  }, [newest]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section ref={scroller} className={styles['history']} aria-label="What happened" tabIndex={0}>
      <table className={styles['table']}>
        <thead>
          <tr>
            <th scope="col">What happened</th>
            {titles.map((title, side) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the clusters keep their order, and may share a title
              <th key={side} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key} data-differs={row.differs}>
              <th scope="row" data-fault={row.isFault}>
                {onChoose ? (
                  <button
                    type="button"
                    data-row={row.key}
                    data-tip={
                      row.cells.some((cell) => cell?.request)
                        ? 'Show what the client waited for'
                        : 'Go back to this action'
                    }
                    onClick={() => onChoose(row)}
                  >
                    <RowTitle row={row} hasOneKey={hasOneKey} />
                  </button>
                ) : (
                  <RowTitle row={row} hasOneKey={hasOneKey} />
                )}
                {row.differs && <span className="unseen">, with different results</span>}
              </th>
              {row.cells.map((cell, side) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the clusters keep their order
                <ResultCell key={side} cell={cell} scaleMicros={scaleMicros}>
                  {cell?.request && onOpenAlone && (
                    <button
                      type="button"
                      className={styles['alone']}
                      aria-label={`Open ${titles[side]} alone`}
                      data-tip="Open this cluster alone at this request. Undo brings back the pair"
                      onClick={() => onOpenAlone(side, cell)}
                    >
                      <PresentIcon />
                    </button>
                  )}
                </ResultCell>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {children && <p className={styles['after']}>{children}</p>}
    </section>
  );
};
