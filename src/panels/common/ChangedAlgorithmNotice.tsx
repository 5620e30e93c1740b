import { useSession } from '../../session/store.ts';
import { changesOf, formatChange } from '../../sim/changes/changes.ts';
import { tipAttributes } from '../../ui/Button.tsx';
import styles from './ChangedAlgorithmNotice.module.css';

/** Names the changed blanks of the session's run, so that it is not taken for the real protocol. A badge leaves the formulas to its tooltip. */
export const ChangedAlgorithmNotice = ({ isBadge = false }: { readonly isBadge?: boolean }) => {
  const text = useSession(
    ({ run }) => run && changesOf(run.protocol, run.scenario).map(formatChange).join('; '),
  );
  if (!text) return null;
  return isBadge ? (
    <p className={styles['badge']} {...tipAttributes({ tip: text })}>
      Algorithm changed
    </p>
  ) : (
    <p className={styles['line']}>
      <b>Algorithm changed:</b> <span translate="no">{text}</span>
    </p>
  );
};
