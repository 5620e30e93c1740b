import { pageSession, useSession } from '../../../session/store.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Button } from '../../../ui/Button.tsx';
import { openRuleComparison } from '../../analyse/comparison/compare-rule.ts';
import styles from './RuleActions.module.css';
import { ShowWhyRuleMattersButton } from './ShowWhyRuleMattersButton.tsx';
import { playRuleCounterexample } from './see-rule-break.ts';

interface RuleActionsProps {
  readonly protocol: Protocol;
  readonly rule: Rule;
  /** Called before another run is shown. */
  readonly onLeave?: () => void;
}

/** Buttons that compare runs with and without a rule, or play its counterexample. */
export const RuleActions = ({ protocol, rule, onLeave }: RuleActionsProps) => {
  const made = protocol.ruleScenarios?.().find((each) => each.rule === rule.id);
  const isOff = useSession((state) => state.run?.scenario.rulesOff?.includes(rule.id) === true);
  const compareHere = (): void => {
    const { run } = pageSession.store.getState();
    if (run === null) return;
    openRuleComparison(protocol, run.scenario, rule.id, run.knownUntilMicros);
    onLeave?.();
  };
  return (
    <div className={styles['actions']}>
      <Button
        variant="link"
        tip={`Compare this run with one in which the rule is ${isOff ? 'enabled' : 'disabled'}`}
        aria-label={`Compare this run: ${rule.title}`}
        onClick={compareHere}
      >
        Compare this run
      </Button>
      <ShowWhyRuleMattersButton protocol={protocol} rule={rule} onLeave={onLeave} />
      {made !== undefined && (
        <Button
          variant="link"
          tip={`“${made.scenario.title}”, with the rule off`}
          aria-label={`Play without this rule: ${rule.title}`}
          onClick={() => {
            onLeave?.();
            pageSession.closeDialog();
            playRuleCounterexample(protocol, made);
          }}
        >
          Play without this rule
        </Button>
      )}
    </div>
  );
};
