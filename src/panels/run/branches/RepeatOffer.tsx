import {
  dismissLaterActions,
  repeatLaterActions,
} from '../../../session/corrections/repeat-later.ts';
import { useOwnSession } from '../../../session/store.ts';
import styles from '../setup/SetupChangeLine.module.css';

/** The line below the caption that follows an action in the past. */
export const RepeatOffer = () => {
  const own = useOwnSession();
  return (
    <p className={styles['line']}>
      <span className={styles['actions']}>
        <button type="button" onClick={() => void repeatLaterActions(own).catch(own.showError)}>
          Repeat my later actions
        </button>
        <button type="button" data-unspoken onClick={() => dismissLaterActions(own)}>
          Go on without them
        </button>
      </span>
    </p>
  );
};
