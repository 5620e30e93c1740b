import type { ReactNode } from 'react';
import type { PrintedDecision } from '../../../session/role-play/print.ts';
import { ServerKnowledge } from '../role-play/Decision.tsx';
import styles from './Handout.module.css';
import { Answers, Question, Steps } from './Predictions.tsx';

interface RolePlayStillProps {
  readonly heading: ReactNode;
  readonly decisions: readonly PrintedDecision[];
}

/** A role play's questions, each with what its server knows, and then the answers. */
export const RolePlayStill = ({ decisions, heading }: RolePlayStillProps) => (
  <>
    {decisions.map((decision, index) => (
      <div key={decision.number} className={styles['together']}>
        {index === 0 && heading}
        <Steps steps={[decision.recap]} />
        <div inert>
          <ServerKnowledge knowledge={decision.knowledge} isBrief hasChosen={false} />
        </div>
        <Question {...decision} isAlone={decisions.length === 1} />
      </div>
    ))}
    <Answers predictions={decisions} />
  </>
);
