import { openSetup } from '../../../session/page/column.ts';
import { isChanged } from '../../../sim/changes/changes.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './HuntDialog.module.css';

interface DisabledRulesListProps {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  /** The maximum number of servers. */
  readonly servers: number;
}

/** Lists the switched-off rules, or links to the rules in Setup. */
export const DisabledRulesList = ({ protocol, scenario, servers }: DisabledRulesListProps) => {
  if (isChanged(scenario))
    return (
      <p className={styles['soft']}>{`Changed ${protocol.title}, ${servers} servers at most.`}</p>
    );
  if (protocol.rules.length === 0)
    return <p className={styles['soft']}>{`${protocol.title}, ${servers} servers at most.`}</p>;
  const off = protocol.rules.filter(({ id }) => scenario.rulesOff?.includes(id));
  if (off.length > 0) {
    const titles = off.map(({ title }) => title).join(', ');
    return (
      <p className={styles['soft']}>
        Modified {protocol.title}: {titles} off. {servers} servers at most.
      </p>
    );
  }
  return (
    <p className={styles['soft']}>
      {protocol.title} with all its rules, {servers} servers at most.{' '}
      <Button variant="link" onClick={() => openSetup('rules')}>
        Switch a rule off
      </Button>{' '}
      to see what it protects.
    </p>
  );
};
