import { type DescribedSetting, mainModeParametersOf } from '../../narration/setup.ts';
import { findProductSetting } from '../../scenario/real-system-settings.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { SetupSection } from '../page/layout.ts';

/** Returns true if a setting is one of the few that the Setup panel shows first. */
export const isMainSetting = (
  protocol: Protocol,
  scenario: Scenario,
  { id, kind }: DescribedSetting,
): boolean =>
  kind === 'size' ||
  kind === 'timeouts' ||
  mainModeParametersOf(protocol).some(({ name }) => name === id) ||
  findProductSetting(scenario, id)?.isMain === true;

/** Lists the sections of Setup that have something to set in a protocol. */
export const listSetupSections = ({ parameters, rules }: Protocol): readonly SetupSection[] => [
  'cluster',
  'regions',
  'network',
  ...(parameters.length > 0 ? (['protocol'] as const) : []),
  ...(rules.length > 0 ? (['rules'] as const) : []),
];
