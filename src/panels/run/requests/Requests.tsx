import { isSeekingFar } from '../../../session/history/run-reader.ts';
import { useSession } from '../../../session/store.ts';
import { requestRowsOf } from '../../../session/view/request-rows.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import styles from './Requests.module.css';
import { RequestTable } from './RequestTable.tsx';

/** More rows would crowd out the figure. The summary has the others. */
const MAX_ROWS = 3;

/** The latest requests below the side view, kept current while the run plays. */
export const Requests = () => {
  const run = useShownRun();
  const view = useSession(({ sideView }) => sideView);
  const rows = run === null || isSeekingFar(run) ? [] : requestRowsOf(run);
  if (run === null || rows.length === 0) return null;
  return (
    <div className={styles['docked']} data-view={view}>
      <RequestTable run={run} rows={rows.slice(-MAX_ROWS)} />
    </div>
  );
};
