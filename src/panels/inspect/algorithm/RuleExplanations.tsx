import { useMemo } from 'react';
import { choosePseudocodeLine } from '../../../session/algorithm/chosen-line.ts';
import { pageLayoutActions } from '../../../session/page/layout.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import { Button } from '../../../ui/Button.tsx';
import { playRuleCounterexample } from '../../run/rules/see-rule-break.ts';
import styles from './AlgorithmView.module.css';

/**
 * Explains why each rule on a pseudocode line is needed, with a button that plays a run that fails without the rule.
 */
export const RuleExplanations = ({ rules }: { readonly rules: readonly Rule[] }) => {
  const protocol = useSession(({ run }) => run?.protocol);
  const stories = useMemo(() => protocol?.ruleScenarios?.() ?? [], [protocol]);
  return rules.map(({ claim, id, title }) => {
    const story = stories.find(({ rule }) => rule === id);
    return (
      <p key={id} className={styles['reason']}>
        <b>{title}.</b> {claim}{' '}
        {protocol && story && (
          <Button
            variant="link"
            tip={story.scenario.title}
            onClick={() => {
              playRuleCounterexample(protocol, story);
              pageSession.chooseSideView('algorithm');
              choosePseudocodeLine(id);
              pageLayoutActions.showOnPhone('stage');
            }}
          >
            Play without this rule
          </Button>
        )}
      </p>
    );
  });
};
