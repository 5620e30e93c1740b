import { indistinguishableRunBranchOf } from '../../../session/branches/indistinguishable-run-branch.ts';
import {
  isIndistinguishableRunUnchanged,
  returnToUserRun,
  showIndistinguishableRun,
} from '../../../session/branches/other-run.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { formatTime } from '../../../session/text/format.ts';
import type { NodeView } from '../../../sim/protocol/world-view.ts';
import { Button } from '../../../ui/Button.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './Knowledge.module.css';
import { useIndistinguishableRun } from './use-indistinguishable-run.ts';

/**
 * The footer of a node's panel that suggests an indistinguishable run, which is another run in which the node has had
 * the same inputs. The same button shows that run and returns from it, so it keeps the focus.
 */
export const IndistinguishableRunButton = ({ node: { id } }: { readonly node: NodeView }) => {
  const session = useContextSession();
  const indistinguishableRun = useIndistinguishableRun(id);
  const home = useSession(({ tree }) => indistinguishableRunBranchOf(tree)?.twin);
  const isUnchanged = useSession((state) => isIndistinguishableRunUnchanged(state, id));
  if (!indistinguishableRun && !home) return null;
  return (
    <footer className={styles['offer']} data-other={!indistinguishableRun}>
      <p data-spoken>
        {indistinguishableRun && (
          <>
            <b>For all {id} knows,</b>{' '}
            <SentenceWithValues text={`${indistinguishableRun.claim}.`} />
          </>
        )}
        {isUnchanged && (
          <>
            <b>Nothing above has changed:</b> {id} had the same inputs.
          </>
        )}
        {home && !isUnchanged && `Your run is waiting at ${formatTime(home.atMicros)}.`}
      </p>
      <Button
        onClick={() =>
          indistinguishableRun
            ? void showIndistinguishableRun(session, indistinguishableRun).catch((error) =>
                session.playback.showError(error, 'stage'),
              )
            : returnToUserRun(session)
        }
      >
        {indistinguishableRun ? 'Show that run' : 'Back to my run'}
      </Button>
    </footer>
  );
};
