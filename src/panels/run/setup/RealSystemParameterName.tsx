import { findProductSetting } from '../../../scenario/real-system-settings.ts';
import { findSystem } from '../../../scenario/real-systems.ts';
import { formatParameterAsRealSystem } from '../../../session/setup/product-settings.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { UNTRANSLATED } from '../../../ui/translation/untranslated.ts';
import styles from './SetupRow.module.css';

interface RealSystemParameterNameProps {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly parameter: string;
}

/**
 * In a scenario that models a real system such as etcd, shows that system's name for a parameter, and how its setting
 * differs from the model's. Renders nothing in other scenarios.
 */
export const RealSystemParameterName = ({
  parameter,
  protocol,
  scenario,
}: RealSystemParameterNameProps) => {
  const setting = findProductSetting(scenario, parameter);
  if (setting === undefined) return null;
  const spelling = formatParameterAsRealSystem(protocol, scenario, parameter);
  return (
    <span className={styles['product']}>
      In {findSystem(scenario.protocol, scenario.freePlay?.system)?.name}:{' '}
      <code {...UNTRANSLATED}>{spelling ?? setting.name}</code>
      {setting.spell && spelling === undefined ? ' has no such value. ' : '. '}
      {setting.approximation}
    </span>
  );
};
