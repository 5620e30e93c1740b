import { returnToUserRun } from '../../../session/branches/other-run.ts';
import { useContextSession } from '../../../session/store.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Knowledge.module.css';

/** Says, in the setup line's place, that the stage shows another run than the user's. */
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
