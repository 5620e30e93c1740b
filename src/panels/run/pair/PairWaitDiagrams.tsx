import { useEffect, useRef } from 'react';
import {
  describeRequestMessageCost,
  type PairActionRow,
  type PairResultCell,
} from '../../../narration/pairs.ts';
import { formatWaitDuration } from '../../../narration/results.ts';
import { traceRequestWait } from '../../../narration/waits.ts';
import type { Session } from '../../../session/store.ts';
import { waitColourOf } from '../../../session/view/shown-wait.ts';
import { Button } from '../../../ui/Button.tsx';
import { cssColour } from '../../../ui/epoch.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { CrossIcon } from '../../../ui/icons.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { RequestWaitDiagram } from '../../inspect/wait/RequestWaitDiagram.tsx';
import { RequestWaitSummary } from '../../inspect/wait/RequestWaitSummary.tsx';
import { waitAxisOf } from '../../inspect/wait/wait-axis.ts';
import { valueColoursOf } from '../caption/mention-colours.ts';
import styles from './PairWaitDiagrams.module.css';

interface PairWaitDiagramsProps {
  readonly row: PairActionRow;
  readonly sessions: readonly Session[];
  readonly titles: readonly string[];
  /** The largest scale factor. Both diagrams use a smaller one if they would not otherwise fit. */
  readonly zoom: number;
  readonly onGoBack: () => void;
  readonly onOpenAlone: (side: number, cell: PairResultCell) => void;
  readonly onClose: () => void;
}

/**
 * Shows what one request waited for in each cluster of a pair, on a shared time axis, with the number of messages that
 * it took.
 */
export const PairWaitDiagrams = ({
  onClose,
  onGoBack,
  onOpenAlone,
  row,
  sessions,
  titles,
  zoom,
}: PairWaitDiagramsProps) => {
  const sides = sessions.flatMap(({ store }, side) => {
    const state = store.getState();
    const { run } = state;
    const cell = row.cells[side];
    const wait = run && cell?.request && traceRequestWait(run, cell.request.id);
    if (!wait) return [];
    const colour = cssColour(waitColourOf(state, wait), valueColoursOf(state));
    return { cell, colour, side, wait, cost: describeRequestMessageCost(run, wait.request) };
  });
  const axis = waitAxisOf(sides.map(({ wait }) => wait));
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    // Take the focus if it was lost when this section replaced the focused table row.
    if (document.activeElement === document.body) section.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section
      ref={section}
      className={styles['waits']}
      aria-label="What the client waited for"
      data-waits
      // While this component's code loads, the focus falls back to the main button. This attribute claims it back.
      data-takes-focus
      tabIndex={-1}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        onClose();
      }}
    >
      <div className={styles['diagrams']} data-fills={zoom > 1}>
        <div className={styles['head']}>
          <b>
            <SentenceWithValues text={row.title} />
          </b>
          <Button variant="link" tip="Go back to this action" onClick={onGoBack}>
            Rewind
          </Button>
          <IconButton variant="bare" label="Back to the table" onClick={onClose}>
            <CrossIcon />
          </IconButton>
        </div>
        {sides.map(({ cell, colour, cost, side, wait }) => (
          <div
            key={side}
            className={styles['cluster']}
            role="group"
            aria-label={`The wait in ${titles[side]}`}
          >
            <div className={styles['name']}>
              <b>
                {titles[side]}: {formatWaitDuration(wait.micros)}
              </b>
              <p className={styles['note']}>
                {[cost.delays, cost.messages].filter(Boolean).join('. ')}.
              </p>
              <Button
                variant="link"
                tip="With Why? and the algorithm. Undo brings back the pair"
                onClick={() => onOpenAlone(side, cell)}
              >
                Open alone
              </Button>
            </div>
            <RequestWaitDiagram wait={wait} axis={axis} colour={colour} zoom={zoom} />
          </div>
        ))}
      </div>
      <p className={styles['note']}>
        {sides.length < sessions.length && 'The other cluster has not received this request. '}
        The counts leave out heartbeats and other messages that a timer starts.
      </p>
      {sides.map(({ colour, side, wait }) => (
        <div key={side} className={styles['cluster']}>
          <b className={styles['name']}>
            {titles[side]}: {formatWaitDuration(wait.micros)}
          </b>
          <RequestWaitSummary wait={wait} colour={colour} />
        </div>
      ))}
    </section>
  );
};
