import type { LearnerDesign } from '../../../course/design/problem.ts';
import type { DesignScore } from '../../../session/design/score-view.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './DesignGoalPanel.module.css';

interface ScoreCardProps extends DesignScore {
  readonly onWatch: () => void;
  readonly onRestore: (design: LearnerDesign) => void;
}

/**
 * Shows the design's time, which the learner tries to minimise, beside the best known time and the learner's own best.
 */
export const ScoreCard = (props: ScoreCardProps) => {
  const { better, goal, hasRun, isRecord, onRestore, onWatch, proof, remark, text } = props;
  return (
    <section
      className={styles['card']}
      aria-label="Score"
      data-tone={isRecord ? 'good' : undefined}
    >
      <h2>{text}</h2>
      <p>{goal}</p>
      <small>{remark}</small>
      {proof && <p>{proof}</p>}
      <p className={styles['links']}>
        <Button variant="link" disabled={!hasRun} onClick={onWatch}>
          Watch the slowest
        </Button>
        {better && (
          <Button variant="link" onClick={() => onRestore(better.design)}>
            {`Restore your best: ${better.timeMillis} ms`}
          </Button>
        )}
      </p>
    </section>
  );
};
