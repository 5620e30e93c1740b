import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import type { Blank } from '../../sim/changes/blank.ts';
import { withChange } from '../../sim/changes/changes.ts';
import type { Micros } from '../../sim/data/time.ts';
import { parsePerServer } from '../../sim/protocol/per-server.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import { defaultLinkSettings, type Scenario } from '../../sim/scenario/scenario.ts';
import { checkScenario } from '../../sim/world/check-scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { divideIntoEqualRegions } from './even-regions.ts';
import { applySettingsToScenario, type ScenarioChanges } from './rebase.ts';
import { isSetupScriptEntry } from './setup-entry.ts';

/** A typical one-way latency between continents. */
export const DEFAULT_INTERCONTINENTAL_MICROS: Micros = 40_000;

/**
 * Returns a scenario without its actions. The fields that matter only for those actions, an earlier revision of the
 * engine and a late time for switching rules off, are removed too.
 */
export const scenarioWithoutActions = (scenario: Scenario): Scenario => ({
  ...omitFields(scenario, 'actions', 'engine'),
  script: scenario.script.filter(isSetupScriptEntry),
});

/**
 * Returns the change that sets some parameters and keeps the others. Default values are omitted. A parameter with one
 * number for each server also sets the number of servers.
 */
export const parametersChange = (
  protocol: Protocol,
  scenario: Scenario,
  values: Readonly<Record<string, ParameterValue>>,
): ScenarioChanges => {
  const defaults = parametersOf(protocol, { ...scenario, parameters: {} });
  const list = protocol.parameters.find(({ kind, name }) => kind === 'perServer' && name in values);
  const nodes = (list && parsePerServer(values[list.name])?.length) ?? 0;
  return {
    ...(nodes > 1 && { nodes }),
    parameters: Object.fromEntries(
      Object.entries({ ...scenario.parameters, ...values }).filter(
        ([name, value]) => !(name in values) || value !== defaults[name],
      ),
    ),
  };
};

/** Returns the change that switches one rule on or off. */
export const ruleSwitchChange = (
  { rulesOff = [] }: Scenario,
  id: string,
  isOn: boolean,
): ScenarioChanges => ({
  rulesOff: [...rulesOff.filter((each) => each !== id), ...(isOn ? [] : [id])],
});

/**
 * Returns the change that replaces one editable formula of the pseudocode, and keeps the others. A null `formula`
 * restores the original.
 */
export const formulaChange = (
  scenario: Scenario,
  blank: Blank,
  formula: string | null,
): ScenarioChanges => ({
  changes: withChange(scenario, blank, formula).changes ?? {},
});

/** Spreads the clients over the data centres in turn, by making each prefer the first server of one data centre. */
export const spreadClientsOverDataCentres = (
  clients: Scenario['clients'],
  nodes: number,
  centres: number,
): Scenario['clients'] =>
  clients.map((client, index) =>
    centres > 1
      ? { ...client, prefers: `n${Math.ceil(((index % centres) * nodes) / centres) + 1}` }
      : client,
  );

/**
 * Returns the changes that keep the regions and the clients' preferred servers consistent with a protocol's number of
 * data centres.
 */
const followDataCentres = (
  protocol: Protocol,
  before: Scenario,
  after: Scenario,
): ScenarioChanges => {
  const { regionsParameter: name } = protocol;
  if (name === undefined) return {};
  const { clients, network, nodes } = after;
  const count = Number(parametersOf(protocol, after)[name]);
  if (nodes === before.nodes && count === parametersOf(protocol, before)[name]) return {};
  const centres = count > 1 ? Math.min(count, nodes) : 0;
  const [near = { ...defaultLinkSettings, ...network }.latencyMicros, far] =
    before.regions?.latencyMicros[0] ?? [];
  return {
    regions: divideIntoEqualRegions(
      nodes,
      centres,
      near,
      far?.[0] ?? DEFAULT_INTERCONTINENTAL_MICROS,
    ),
    positions: {},
    clients: spreadClientsOverDataCentres(clients, nodes, centres),
  };
};

/**
 * Returns the changes that follow from a new number of servers. Custom positions are dropped, because they fit only the
 * size that they were chosen for. In free play, returning to the usual size restores the usual layout.
 */
const followSize = (protocol: Protocol, scenario: Scenario): ScenarioChanges => {
  const base = isFreePlay(scenario) ? freePlayOf(protocol).scenario : undefined;
  return {
    ...(scenario.positions && {
      positions: (base?.nodes === scenario.nodes && base.positions) || {},
    }),
    clients: scenario.clients.map((client, index) => {
      const prefers = client.prefers ?? base?.clients[index]?.prefers;
      return prefers === undefined ? client : { ...client, prefers };
    }),
  };
};

/** Applies new settings and whatever follows from them. The script keeps its times and servers. */
export const changeSetup = (
  protocol: Protocol,
  scenario: Scenario,
  changes: ScenarioChanges,
): Scenario => {
  const after = { ...scenario, ...changes };
  return applySettingsToScenario(scenario, {
    ...(after.nodes !== scenario.nodes && followSize(protocol, after)),
    ...followDataCentres(protocol, scenario, after),
    ...changes,
  });
};

/** Returns why a setup cannot run, with the remedy, or null. */
export const findSetupProblem = (protocol: Protocol, scenario: Scenario): string | null => {
  try {
    checkScenario(protocol, scenarioWithoutActions(scenario));
    return null;
  } catch (error) {
    if (error instanceof ScenarioError) return error.message;
    throw error;
  }
};

/** Whether a setup still runs after a change. */
export const isSetupChangeValid = (
  protocol: Protocol,
  scenario: Scenario,
  changes: ScenarioChanges,
): boolean =>
  findSetupProblem(protocol, changeSetup(protocol, scenarioWithoutActions(scenario), changes)) ===
  null;
