import { useSession } from '../../session/store.ts';
import { changesOf, formatChange } from '../../sim/changes/changes.ts';
import { tipAttributes } from '../../ui/Button.tsx';
import styles from './ChangedAlgorithmNotice.module.css';

/**
 * Shows "Algorithm changed" with the formulas that the user has edited, so that nobody mistakes the run for the real
 * protocol. With `isBadge`, the formulas appear only in a tooltip.
 */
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
