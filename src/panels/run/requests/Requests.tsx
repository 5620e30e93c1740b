import { useState } from 'react';
import { awaitsResults } from '../../../narration/index.ts';
import { shortenHistory } from '../../../narration/results.ts';
import { isSeekingFar } from '../../../session/history/run-reader.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { useSession } from '../../../session/store.ts';
import { historyEntriesOf, omitsOlderRows } from '../../../session/view/request-rows.ts';
import { useIsSpacious } from '../../common/use-arrangement.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { observeDockedHistory } from './docked-history.ts';
import { HistoryTable } from './HistoryTable.tsx';
import styles from './Requests.module.css';
import { useStepThrough } from './StepThrough.tsx';

/** More rows would crowd out the figure. */
const ROWS = { spacious: 5, compact: 3 } as const;

/** The end of the history, below the side view, kept current while the run plays. */
export const Requests = () => {
  const run = useShownRun();
  const view = useSession(({ sideView }) => sideView);
  const isPresenting = usePageLayout((state) => state.isPresenting);
  const size = useIsSpacious() && !isPresenting && view !== 'states' ? 'spacious' : 'compact';
  const [showsAll, setShowsAll] = useState(false);
  const stepThrough = useStepThrough();
  const isSeeking = useSession(({ pendingSeek }) => pendingSeek !== null);
  if (run === null || isSeekingFar(run) || (isSeeking && awaitsResults(run))) return null;
  const all = historyEntriesOf(run);
  const omitsOlder = awaitsResults(run) || omitsOlderRows(run, all);
  if (all.length === 0 && !omitsOlder) return null;
  const latest = shortenHistory(all, ROWS[size] - Number(omitsOlder));
  return (
    <div ref={observeDockedHistory} className={styles['docked']} data-view={view} data-size={size}>
      <HistoryTable
        run={run}
        entries={showsAll ? all : latest}
        omitsOlder={omitsOlder}
        onStepThrough={stepThrough}
      >
        {latest.length < all.length && (
          <button
            type="button"
            className={styles['link']}
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {showsAll ? 'Fewer' : `${all.length - latest.length} earlier`}
          </button>
        )}
      </HistoryTable>
    </div>
  );
};
