import { describedSettingsOf } from '../../narration/setup.ts';
import { findProductSetting } from '../../scenario/real-system-settings.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import type { SettingOption, ShownSetting } from './shown-setup.ts';

/**
 * Formats a parameter's value as the modelled real system writes it, such as `acks=all`. Undefined if that system has
 * no such value.
 */
export const formatParameterAsRealSystem = (
  protocol: Protocol,
  scenario: Scenario,
  name: string,
): string | undefined => {
  const parameters = parametersOf(protocol, scenario);
  const cluster = { nodes: scenario.nodes, parameters };
  return findProductSetting(scenario, name)?.spell?.(parameters[name] ?? '', cluster);
};

/**
 * Returns a main setting of a real system in that product's own words. The label is dropped if the value already names
 * the setting.
 */
export const settingInRealSystemWords = (
  protocol: Protocol,
  scenario: Scenario,
  setting: ShownSetting,
): ShownSetting => {
  const product = findProductSetting(scenario, setting.id);
  const value = product?.isMain && formatParameterAsRealSystem(protocol, scenario, setting.id);
  return value
    ? { ...setting, value, label: value.startsWith(product.name) ? '' : setting.label }
    : setting;
};

/** Adds a real system's main settings to the setup line, after those of them that it already shows. */
export const withRealSystemSettings = (
  protocol: Protocol,
  scenario: Scenario,
  shown: readonly ShownSetting[],
): readonly ShownSetting[] =>
  shown.toSpliced(
    shown.findLastIndex(({ id }) => findProductSetting(scenario, id)?.isMain) + 1,
    0,
    ...describedSettingsOf(protocol, scenario)
      .filter(({ id }) => findProductSetting(scenario, id)?.isMain)
      .filter(({ id }) => shown.every((each) => each.id !== id))
      .map((setting) => ({ ...setting, difference: undefined })),
  );

/**
 * Labels a setting's options. For a main setting of a real system, only the product's own values and the current value
 * are offered.
 */
export const labelSettingOptions = (
  protocol: Protocol,
  scenario: Scenario,
  { id, value }: ShownSetting,
  options: readonly SettingOption[],
): readonly (SettingOption & { readonly label: string })[] => {
  const isMain = findProductSetting(scenario, id)?.isMain;
  const isSwitch = typeof parametersOf(protocol, scenario)[id] === 'boolean';
  const spellings = options.map(({ changes }) =>
    isMain && !isSwitch
      ? formatParameterAsRealSystem(protocol, { ...scenario, ...changes }, id)
      : undefined,
  );
  return options.flatMap((option, index) => {
    const spelling = spellings[index];
    if (spelling !== undefined)
      return { ...option, label: spelling, tip: option.tip ?? option.value };
    return option.value === value || !spellings.some(Boolean)
      ? { ...option, label: option.value }
      : [];
  });
};
