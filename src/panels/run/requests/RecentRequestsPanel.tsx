import { useState } from 'react';
import { isWaitingForResults } from '../../../narration/index.ts';
import { shortenHistory } from '../../../narration/results.ts';
import { isSeekingFar } from '../../../session/history/run-reader.ts';
import { useSession } from '../../../session/store.ts';
import {
  historyEntriesOf,
  omitsOlderRows,
  selectRowsOfMovedAction,
} from '../../../session/view/request-rows.ts';
import { isWaitTab } from '../../../session/view/wait-tab.ts';
import {
  useHasSpareSideViewHeight,
  usePageArrangement,
} from '../../common/use-page-arrangement.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { EndingSummaryButton } from './EndingSummary.tsx';
import styles from './RecentRequestsPanel.module.css';
import { useStepThrough } from './StepThrough.tsx';
import { useRowsThatFit } from './use-rows-that-fit.ts';
import { WhatHappenedTable } from './WhatHappenedTable.tsx';

/** The maximum number of rows shown. More would take too much height from the figure above. */
const ROWS = { spacious: 5, compact: 3 } as const;

export interface RecentRequestsPanelProps {
  /** True to show the smaller number of rows even in a tall window. */
  readonly isCompact: boolean;
}

/** The latest rows of the What happened table, shown below the side view and updated while the run plays. */
export const RecentRequestsPanel = ({ isCompact }: RecentRequestsPanelProps) => {
  const run = useShownRun();
  const view = useSession(({ sideView }) => sideView);
  const size =
    useHasSpareSideViewHeight() && !isCompact && view !== 'states' ? 'spacious' : 'compact';
  const [showsAll, setShowsAll] = useState(false);
  const [rowRoom, observe] = useRowsThatFit();
  // Only the wide layout has the Summary button here. On a phone it is beside the caption.
  const isWide = usePageArrangement() === 'wide';
  const stepThrough = useStepThrough();
  const isSeeking = useSession(({ pendingSeek }) => pendingSeek !== null);
  const snapPoint = useSession(({ held }) => held?.shown?.snapPoint);
  if (run === null || isSeekingFar(run) || (isSeeking && isWaitingForResults(run))) return null;
  const all = historyEntriesOf(run);
  const omitsOlder = isWaitingForResults(run) || omitsOlderRows(run, all);
  if (all.length === 0 && !omitsOlder) return null;
  const rowCount = showsAll || isWaitTab(view) ? ROWS[size] : Math.min(ROWS[size], rowRoom);
  const latest = snapPoint
    ? selectRowsOfMovedAction(all, snapPoint)
    : shortenHistory(all, Math.max(1, rowCount - Number(omitsOlder)));
  const hiddenCount = all.filter((entry) => !latest.includes(entry)).length;
  return (
    <div
      ref={observe}
      className={styles['docked']}
      data-view={view}
      data-size={size}
      data-held={snapPoint !== undefined && !showsAll}
    >
      <div className={styles['scroller']}>
        <WhatHappenedTable
          run={run}
          entries={showsAll ? all : latest}
          omitsOlder={omitsOlder}
          onStepThrough={stepThrough}
        >
          {(showsAll || hiddenCount > 0) && (
            <button
              type="button"
              className={styles['link']}
              aria-expanded={showsAll}
              onClick={() => setShowsAll(!showsAll)}
            >
              {showsAll ? 'Fewer' : `${hiddenCount} ${snapPoint ? 'more' : 'earlier'}`}
            </button>
          )}
          {isWide && <EndingSummaryButton className={styles['summary']} />}
        </WhatHappenedTable>
      </div>
    </div>
  );
};
