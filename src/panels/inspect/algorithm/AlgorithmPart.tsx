import type { ReactNode } from 'react';
import { formatCount } from '../../../kit/presentation/words.ts';
import styles from './AlgorithmView.module.css';

interface PartProps {
  readonly name: string;
  readonly blankCount: number;
  readonly isUnfolded: boolean;
  readonly onToggle: () => void;
  /** The pseudocode blocks that belong entirely to this part. Empty if the part only adds lines to other blocks. */
  readonly children: readonly ReactNode[];
}

/** An optional part of the pseudocode, such as retries, which expands to show its blocks. */
export const AlgorithmPart = ({ blankCount, children, isUnfolded, name, onToggle }: PartProps) => (
  <li className={styles['part']}>
    <div className={styles['top']}>
      <button
        type="button"
        className={styles['heading']}
        aria-expanded={isUnfolded}
        onClick={onToggle}
      >
        <span className={styles['name']}>{name}</span>
      </button>
      {!isUnfolded && blankCount > 0 && (
        <span
          className={styles['section']}
        >{`${formatCount(blankCount, 'formula')} to change`}</span>
      )}
      {isUnfolded && children.length === 0 && (
        <span className={styles['section']}>in the blocks above</span>
      )}
    </div>
    {isUnfolded && children.length > 0 && <ul className={styles['lines']}>{children}</ul>}
  </li>
);
