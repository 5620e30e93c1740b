import { useState } from 'react';
import { useIsHomework } from '../../../session/course/context.ts';
import type { Challenge } from '../../../sim/scenario/challenge.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from '../design/DesignGoalPanel.module.css';

interface ChallengeHintsProps {
  readonly challenge: Challenge;
  /** The key under which the student's work on the challenge is stored. */
  readonly workKey: string;
  readonly onShowSolution: () => void;
}

/** Reveals hints one at a time and then, except in homework, the stored solution. */
export const ChallengeHints = ({
  challenge: { hints = [], solution },
  onShowSolution,
  workKey,
}: ChallengeHintsProps) => {
  const [count, setCount] = useState(0);
  const isHomework = useIsHomework(workKey);
  const hasMore = count < hints.length;
  const reveal = (): void => {
    setCount(count + 1);
    if (!hasMore) onShowSolution();
  };
  return (
    <>
      {hints.slice(0, count).map((hint, index) => (
        <p key={hint} className={styles['hint']} data-spoken>
          <b>Hint {index + 1}.</b> {hint}
        </p>
      ))}
      {count > hints.length && (
        <p className={styles['hint']} data-spoken>
          Press Redo to follow the solution move by move.
        </p>
      )}
      {(hasMore || (solution !== undefined && !isHomework)) && (
        <div className={styles['buttons']}>
          <Button large onClick={reveal}>
            {hasMore ? `Show hint ${count + 1} of ${hints.length}` : 'Show solution'}
          </Button>
        </div>
      )}
    </>
  );
};
