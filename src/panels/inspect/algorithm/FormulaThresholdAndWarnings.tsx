import { useSession } from '../../../session/store.ts';
import type { Blank } from '../../../sim/changes/blank.ts';
import styles from './Blank.module.css';

interface FormulaThresholdAndWarningsProps {
  readonly blank: Blank;
  readonly formula: string;
}

/** Shows a quorum's threshold in the open cluster, and any warnings about a formula. */
export const FormulaThresholdAndWarnings = ({
  blank,
  formula,
}: FormulaThresholdAndWarningsProps) => {
  const world = useSession(({ run }) => run?.world);
  const threshold = world && blank.describeThreshold(formula, world.node('n1').state.context);
  return (
    <>
      {threshold && (
        <span key={threshold} className={styles['threshold']}>
          {threshold}
        </span>
      )}
      {blank.listWarnings(formula).map(({ message }) => (
        <span key={message} className={styles['warning']}>{` Warning: ${message}`}</span>
      ))}
    </>
  );
};
