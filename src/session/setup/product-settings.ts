import { settingsOf } from '../../narration/setup.ts';
import { findProductSetting } from '../../scenario/real-system-settings.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import type { SettingOption, ShownSetting } from './shown-setup.ts';

/** Writes a parameter's value as the modelled system does: `acks=all`. Undefined if it has no such value. */
export const spellParameter = (
  protocol: Protocol,
  scenario: Scenario,
  name: string,
): string | undefined => {
  const parameters = parametersOf(protocol, scenario);
  const cluster = { nodes: scenario.nodes, parameters };
  return findProductSetting(scenario, name)?.spell?.(parameters[name] ?? '', cluster);
};

/** Words a main setting of a real system as the product does. The label goes if the value names the setting. */
export const inProductWords = (
  protocol: Protocol,
  scenario: Scenario,
  setting: ShownSetting,
): ShownSetting => {
  const product = findProductSetting(scenario, setting.id);
  const value = product?.isMain && spellParameter(protocol, scenario, setting.id);
  return value
    ? { ...setting, value, label: value.startsWith(product.name) ? '' : setting.label }
    : setting;
};

/** Adds a real system's main settings to those of the setup line, after the ones that it already has. */
export const withProductSettings = (
  protocol: Protocol,
  scenario: Scenario,
  shown: readonly ShownSetting[],
): readonly ShownSetting[] =>
  shown.toSpliced(
    shown.findLastIndex(({ id }) => findProductSetting(scenario, id)?.isMain) + 1,
    0,
    ...settingsOf(protocol, scenario)
      .filter(({ id }) => findProductSetting(scenario, id)?.isMain)
      .filter(({ id }) => shown.every((each) => each.id !== id))
      .map((setting) => ({ ...setting, difference: undefined })),
  );

/** Labels a setting's options. A main choice of a real system offers the product's values, and the present one. */
export const labelOptions = (
  protocol: Protocol,
  scenario: Scenario,
  { id, value }: ShownSetting,
  options: readonly SettingOption[],
): readonly (SettingOption & { readonly label: string })[] => {
  const isMain = findProductSetting(scenario, id)?.isMain;
  const isSwitch = typeof parametersOf(protocol, scenario)[id] === 'boolean';
  const spellings = options.map(({ changes }) =>
    isMain && !isSwitch ? spellParameter(protocol, { ...scenario, ...changes }, id) : undefined,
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
