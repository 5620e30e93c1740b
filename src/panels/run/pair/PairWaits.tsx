import { useEffect, useRef } from 'react';
import { type ActionRow, type Cell, describeCost } from '../../../narration/pairs.ts';
import { formatWait } from '../../../narration/results.ts';
import { traceWait } from '../../../narration/waits.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { CrossIcon } from '../../../ui/icons.tsx';
import { Prose } from '../../common/Prose.tsx';
import { WaitDiagram } from '../../inspect/wait/WaitDiagram.tsx';
import { WaitSummary } from '../../inspect/wait/WaitSummary.tsx';
import { waitAxisOf } from '../../inspect/wait/wait-axis.ts';
import styles from './PairWaits.module.css';

interface PairWaitsProps {
  readonly row: ActionRow;
  readonly runs: readonly Run[];
  readonly titles: readonly string[];
  readonly onGoBack: () => void;
  readonly onOpenAlone: (side: number, cell: Cell) => void;
  readonly onClose: () => void;
}

/** What the client waited for in each cluster, on one time axis, with the messages that it took. */
export const PairWaits = ({
  onClose,
  onGoBack,
  onOpenAlone,
  row,
  runs,
  titles,
}: PairWaitsProps) => {
  const sides = runs.flatMap((run, side) => {
    const cell = row.cells[side];
    const wait = cell?.request && traceWait(run, cell.request.id);
    return wait ? { cell, side, wait, cost: describeCost(run, cell.request) } : [];
  });
  const axis = waitAxisOf(sides.map(({ wait }) => wait));
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    // The row that had the focus has gone.
    if (document.activeElement === document.body) section.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section
      ref={section}
      className={styles['waits']}
      aria-label="What the client waited for"
      data-waits
      tabIndex={-1}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        onClose();
      }}
    >
      <div className={styles['head']}>
        <b>
          <Prose text={row.title} />
        </b>
        <Button look="link" tip="Go back to this action" onClick={onGoBack}>
          Rewind
        </Button>
        <IconButton look="bare" label="Back to the table" onClick={onClose}>
          <CrossIcon />
        </IconButton>
      </div>
      {sides.map(({ cell, cost, side, wait }) => (
        <div
          key={side}
          className={styles['cluster']}
          role="group"
          aria-label={`The wait in ${titles[side]}`}
        >
          <div className={styles['name']}>
            <b>
              {titles[side]}: {formatWait(wait.micros)}
            </b>
            <Button
              look="link"
              tip="With Why? and the algorithm. Undo brings back the pair"
              onClick={() => onOpenAlone(side, cell)}
            >
              Open alone
            </Button>
          </div>
          <p className={styles['note']}>
            {[cost.delays, cost.messages].filter(Boolean).join('. ')}.
          </p>
          <WaitDiagram wait={wait} axis={axis} />
        </div>
      ))}
      <p className={styles['note']}>
        {sides.length < runs.length && 'The other cluster has not received this request. '}
        The counts leave out heartbeats.
      </p>
      {sides.map(({ side, wait }) => (
        <div key={side} className={styles['cluster']}>
          <b>{titles[side]}</b>
          <WaitSummary wait={wait} />
        </div>
      ))}
    </section>
  );
};
