import { formatCount, formatDuration } from '../../kit/presentation/words.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { offText } from '../../scenario/off-text.ts';
import { blanksOf } from '../../sim/changes/blank.ts';
import { formatChange } from '../../sim/changes/changes.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { MicrosRange } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import {
  defaultDiskMicros,
  defaultLinkSettings,
  type Scenario,
} from '../../sim/scenario/scenario.ts';
import { clientSettingsOf, parametersOf } from '../../sim/world/nodes.ts';
import {
  formatParameter,
  formatParameterValue,
  lowerFirstLetterUnlessName,
  shortParameterLabelOf,
} from './parameter-text.ts';
import { describeMovedNodeRegion, describePlacement } from './placement.ts';
import type { ScenarioChanges } from './rebase.ts';
import { changeSetup, formulaChange, parametersChange, ruleSwitchChange } from './setup.ts';
import {
  clientTimeoutScaleOf,
  hasManualTimeouts,
  manualTimeoutsChange,
  manualTimeoutValuesOf,
  scaledTimeoutsChange,
  scaledTimeoutValuesOf,
  timeoutScaleOf,
} from './timeouts.ts';

/** One setting of a scenario, in words. */
export interface DescribedSetting {
  /** The name of a parameter, the ID of a rule or of an editable formula, or the name of a scenario's field. */
  readonly id: string;
  readonly kind:
    | 'size'
    | 'placement'
    | 'leader'
    | 'parameter'
    | 'timeouts'
    | 'rule'
    | 'blank'
    | 'other';
  readonly label: string;
  readonly value: string;
  /** The setting as a phrase to follow the word "with": `4 servers`. */
  readonly phrase: string;
}

/** A setting in which a scenario differs from a base scenario. */
export interface SettingDifference extends DescribedSetting {
  readonly basePhrase: string;
  /** The changes that reset this setting, and no other, to its value in the base scenario. */
  readonly revert: ScenarioChanges;
}

interface CopyableSetting extends DescribedSetting {
  readonly data: unknown;
  readonly copyTo: (target: Scenario) => ScenarioChanges;
}

const formatRange = (range: MicrosRange): string =>
  [...new Set(range)].map(formatDuration).join(' to ');
const formatShare = (share: number): string => `${Number((share * 100).toFixed(2))}%`;

const otherSettingsOf = (protocol: Protocol, scenario: Scenario): readonly CopyableSetting[] => {
  const other = (
    id: string,
    label: string,
    value: string,
    data: unknown,
    copyTo: CopyableSetting['copyTo'],
  ): CopyableSetting => ({
    id,
    kind: 'other',
    label,
    value,
    phrase: `${lowerFirstLetterUnlessName(label)} = ${value}`,
    data,
    copyTo,
  });
  const field = <Id extends keyof ScenarioChanges>(
    id: Id,
    label: string,
    value: string,
    data: Scenario[Id],
  ) => other(id, label, value, data, () => ({ [id]: data }));
  const table = (id: 'costs' | 'disks' | 'diskSettings', label: string) =>
    field(
      id,
      label,
      Object.keys(scenario[id] ?? {}).length > 0 ? 'custom' : 'none',
      scenario[id] ?? {},
    );
  const links = { spread: 'even', ...defaultLinkSettings, ...scenario.network };
  const link = (id: keyof typeof links, label: string, value: string) =>
    other(id, label, value, links[id], ({ network }) => ({
      network: { ...network, [id]: links[id] },
    }));
  const retries = { nextServer: 'next', ...clientSettingsOf(protocol, scenario) };
  const client = (id: keyof typeof retries, label: string, value: string) =>
    other(id, label, value, retries[id], ({ clientSettings }) => ({
      clientSettings: { ...clientSettings, [id]: retries[id] },
    }));
  const {
    diskMicros = defaultDiskMicros,
    jitterMicros = [0, 0],
    regions = { names: [], latencyMicros: [] },
    seed,
  } = scenario;
  const clients = scenario.clients.filter(({ byHand }) => !byHand);
  const addedCount = scenario.clients.length - clients.length;
  const clientCount = `${clients.length}${addedCount > 0 ? ` + ${addedCount} added` : ''}`;
  return [
    link('latencyMicros', 'Latency', formatRange(links.latencyMicros)),
    link(
      'spread',
      'Latency distribution',
      { even: 'uniform', logNormal: 'log-normal' }[links.spread] ?? links.spread,
    ),
    link('loss', 'Message loss', formatShare(links.loss)),
    link('duplication', 'Duplication', formatShare(links.duplication)),
    link('reordering', 'Reordering', formatShare(links.reordering)),
    {
      ...field('regions', 'Regions', `${regions.names.length || 1}`, regions),
      ...(regions.names.length === 0 && { phrase: 'no regions' }),
      ...(isPlaced(scenario) && {
        kind: 'placement',
        value: describePlacement(scenario),
        phrase: `servers ${describePlacement(scenario)}`,
      }),
    },
    other('clients', 'Clients', clientCount, clients.length, () => ({ clients })),
    client('attempts', 'Client attempts', `${retries.attempts}`),
    client('timeoutMicros', 'Client timeout', formatDuration(retries.timeoutMicros)),
    client('nextServer', 'Server for retries', retries.nextServer),
    field('diskMicros', 'Disk latency', formatRange(diskMicros), diskMicros),
    field('jitterMicros', 'Timer jitter', formatRange(jitterMicros), jitterMicros),
    table('diskSettings', 'Disk settings'),
    table('disks', 'Initial state'),
    table('costs', 'Cost model'),
    field('seed', 'Seed', `${seed}`, seed),
  ];
};

/** Formats the scale of timeouts that are not manual: `automatic`, or `7× longer`. */
export const formatTimeoutScale = (scale: number): string =>
  scale > 1 ? `${scale}× longer` : 'automatic';

/** Lists all settings of a scenario, in the same order for every scenario of the protocol. */
export const describedSettingsOf = (
  protocol: Protocol,
  scenario: Scenario,
): readonly CopyableSetting[] => {
  const { nodes, rulesOff = [] } = scenario;
  const values = parametersOf(protocol, scenario);
  const isManual = hasManualTimeouts(protocol, scenario);
  const scale = timeoutScaleOf(protocol, scenario);
  const timeouts = isManual ? 'manual' : formatTimeoutScale(scale);
  return [
    {
      id: 'nodes',
      kind: 'size',
      label: 'Servers',
      value: `${nodes}`,
      phrase: formatCount(nodes, 'server'),
      data: nodes,
      copyTo: () => ({ nodes }),
    },
    ...protocol.parameters.map((parameter): CopyableSetting => {
      const data = values[parameter.name] ?? parameter.default;
      return {
        id: parameter.name,
        kind: 'parameter',
        label: shortParameterLabelOf(parameter),
        value: formatParameterValue(parameter, data, values),
        phrase: formatParameter(parameter, data, values),
        data,
        copyTo: (target) => parametersChange(protocol, target, { [parameter.name]: data }),
      };
    }),
    {
      id: 'timeouts',
      kind: 'timeouts',
      label: 'Timeouts',
      value: timeouts,
      phrase: `${timeouts} timeouts`,
      data: [isManual, scale],
      copyTo: (target) =>
        isManual || scale === timeoutScaleOf(protocol, target)
          ? manualTimeoutsChange(protocol, target, isManual)
          : scaledTimeoutsChange(protocol, target, scale),
    },
    ...protocol.rules.map(({ id, title }): CopyableSetting => {
      const value = rulesOff.includes(id) ? offText(scenario) : 'on';
      return {
        id,
        kind: 'rule',
        label: title,
        value,
        phrase: `“${title}” ${value}`,
        data: value,
        copyTo: (target) => ruleSwitchChange(target, id, value === 'on'),
      };
    }),
    ...blanksOf(protocol).map((blank): CopyableSetting => {
      const formula = scenario.changes?.[blank.id] ?? null;
      return {
        id: blank.id,
        kind: 'blank',
        label: blank.title,
        value: formula ?? blank.original,
        phrase:
          formula === null ? `the original “${blank.original}”` : formatChange({ blank, formula }),
        data: formula,
        copyTo: (target) => formulaChange(target, blank, formula),
      };
    }),
    ...otherSettingsOf(protocol, scenario),
  ];
};

const impliedByTimeouts = (protocol: Protocol, scenario: Scenario): readonly string[] => {
  if (hasManualTimeouts(protocol, scenario))
    return [...Object.keys(manualTimeoutValuesOf(protocol)), 'attempts', 'timeoutMicros'];
  const scale = timeoutScaleOf(protocol, scenario);
  return [
    ...(scale > 1 ? Object.keys(scaledTimeoutValuesOf(protocol, 1)) : []),
    ...(clientTimeoutScaleOf(protocol, scenario, scale) > 1 ? ['timeoutMicros'] : []),
  ];
};

/**
 * Lists the settings in which a scenario differs from a base scenario, by default that of free play. Differences that
 * merely follow from another setting are left out.
 */
export const settingDifferencesOf = (
  protocol: Protocol,
  scenario: Scenario,
  base: Scenario = freePlayOf(protocol).scenario,
): readonly SettingDifference[] => {
  const { nodes, parameters = {} } = scenario;
  const usual = describedSettingsOf(protocol, base);
  const implied = describedSettingsOf(protocol, changeSetup(protocol, base, { nodes, parameters }));
  const timeouts = [scenario, base].flatMap((each) => impliedByTimeouts(protocol, each));
  return describedSettingsOf(protocol, scenario).flatMap(({ copyTo, data, ...setting }, index) => {
    const other = (setting.kind === 'other' ? implied : usual)[index];
    const isPlacement = setting.kind === 'placement';
    return other === undefined || isSameValue(data, other.data) || timeouts.includes(setting.id)
      ? []
      : {
          ...setting,
          phrase: (isPlacement && describeMovedNodeRegion(scenario, base)) || setting.phrase,
          basePhrase: (isPlacement && describeMovedNodeRegion(base, scenario)) || other.phrase,
          revert: other.copyTo(scenario),
        };
  });
};
