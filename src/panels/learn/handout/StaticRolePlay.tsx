import type { ReactNode } from 'react';
import type { PrintedDecision } from '../../../session/role-play/print.ts';
import { ServerKnowledge } from '../role-play/Decision.tsx';
import styles from './Handout.module.css';
import { HandoutAnswers, HandoutQuestion, HandoutStepCaptions } from './Predictions.tsx';

interface StaticRolePlayProps {
  readonly heading: ReactNode;
  readonly decisions: readonly PrintedDecision[];
}

/** A role play's questions, each with what its server knows, and then the answers. */
export const StaticRolePlay = ({ decisions, heading }: StaticRolePlayProps) => (
  <>
    {decisions.map((decision, index) => (
      <div key={decision.number} className={styles['together']}>
        {index === 0 && heading}
        <HandoutStepCaptions steps={[decision.recap]} />
        <div inert>
          <ServerKnowledge knowledge={decision.knowledge} isBrief hasChosen={false} />
        </div>
        <HandoutQuestion {...decision} isAlone={decisions.length === 1} />
      </div>
    ))}
    <HandoutAnswers predictions={decisions} />
  </>
);
