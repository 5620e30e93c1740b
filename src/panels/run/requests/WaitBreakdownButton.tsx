import type { RequestResultRow } from '../../../narration/results.ts';
import { pageLayoutActions } from '../../../session/page/layout.ts';
import { showWaitDiagram } from '../../../session/page/side-view.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { useWaitTime } from '../../../session/view/use-wait-time.ts';
import { requestOfWaitTab } from '../../../session/view/wait-tab.ts';
import styles from './RecentRequestsPanel.module.css';

/**
 * Shows a request's duration in its row of What happened, as a button that opens the diagram of what the client waited
 * for.
 */
export const WaitBreakdownButton = ({
  row: { name, request },
}: {
  readonly row: RequestResultRow;
}) => {
  const session = useContextSession();
  const time = useWaitTime(request);
  const isShown = useSession(
    ({ run, sideView }) => run !== null && requestOfWaitTab(run, sideView) === request.id,
  );
  return (
    time !== null && (
      <button
        type="button"
        className={`${styles['link']} ${styles['time']}`}
        aria-label={`${time}: show the wait for ${name}`}
        aria-current={isShown}
        data-tip={`What ${request.client} waited for`}
        onClick={() => {
          pageLayoutActions.setSummaryOpen(false);
          showWaitDiagram(session, request.id);
        }}
      >
        {time}
      </button>
    )
  );
};
