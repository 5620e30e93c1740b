import { returnToUserRun } from '../../../session/branches/other-run.ts';
import { useContextSession } from '../../../session/store.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Knowledge.module.css';

/**
 * Replaces the setup line while the stage shows an indistinguishable run instead of the user's own. It says so, and has
 * a "Back to my run" button.
 */
export const IndistinguishableRunNotice = ({
  observer,
  isWide,
}: {
  readonly observer: NodeId;
  readonly isWide: boolean;
}) => {
  const session = useContextSession();
  return (
    <section className={styles['strip']} aria-label="Another run">
      <p>
        <b>Another run</b>
        {isWide && ` that ${observer} could not tell from yours`}
      </p>
      <Button variant="link" onClick={() => returnToUserRun(session)}>
        Back to my run
      </Button>
    </section>
  );
};
