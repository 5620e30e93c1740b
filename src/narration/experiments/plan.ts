import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import { beganWith } from '../../scenario/experiment-id.ts';
import { labelExperiment } from '../../scenario/free-play-label.ts';
import { findSystem, systemSetupOf } from '../../scenario/real-systems.ts';
import type { FreePlayExperiment } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { changeSetupWithRegions } from '../setup/change-placement.ts';
import { type SettingDifference, settingDifferencesOf } from '../setup/differences.ts';
import { scenarioWithoutActions } from '../setup/setup.ts';
import { type AdaptedExperiment, adaptExperiment, isSettingRequiredByExperiment } from './adapt.ts';
import { originalSetupOfExperiment, setUpExperiment } from './set-up.ts';

/** How an experiment can start from the user's setup. */
interface ExperimentPlan {
  readonly adapted: AdaptedExperiment;
  /**
   * The settings that the user chose, and that the experiment must override. Each `basePhrase` describes the value that
   * the experiment needs.
   */
  readonly needs: readonly SettingDifference[];
  /** All settings that change, including defaults that the experiment replaces. */
  readonly changed: readonly SettingDifference[];
}

/** Resets the settings in `ids` to their values in the `base` scenario. */
const revertSettings = (
  protocol: Protocol,
  scenario: Scenario,
  base: Scenario,
  ids: readonly string[],
): Scenario =>
  ids.reduce((current, id) => {
    const difference = settingDifferencesOf(protocol, current, base).find((each) => each.id === id);
    return difference ? changeSetupWithRegions(protocol, current, difference.revert) : current;
  }, scenario);

/**
 * Returns the user's own setup: the scenario's setup without the parameters and regions that its current experiment
 * introduced.
 */
const userSetupOf = (
  protocol: Protocol,
  scenario: Scenario,
  experiments: readonly FreePlayExperiment[],
): Scenario => {
  if (!isFreePlay(scenario)) return freePlayOf(protocol).scenario;
  const system = scenario.freePlay?.system;
  const { parameters = {}, placement } =
    experiments.find((each) => beganWith(scenario, each)) ?? {};
  const brought = [...Object.keys(parameters), ...(placement ? ['regions', 'nodes'] : [])];
  return revertSettings(
    protocol,
    scenarioWithoutActions(scenario),
    systemSetupOf(protocol, system),
    brought,
  );
};

/** Adapts an experiment to a setup, overriding only the settings that prevent it from running. */
const adaptClosely = (
  protocol: Protocol,
  experiment: FreePlayExperiment,
  setup: Scenario,
): AdaptedExperiment => {
  const own = originalSetupOfExperiment(protocol, experiment);
  const differences = settingDifferencesOf(protocol, setup, own);
  const without = (some: readonly SettingDifference[]): AdaptedExperiment | null =>
    adaptExperiment(
      protocol,
      experiment,
      revertSettings(
        protocol,
        setup,
        own,
        some.map(({ id }) => id),
      ),
    );
  const direct = without(
    differences.filter((each) => isSettingRequiredByExperiment(experiment, each)),
  );
  if (direct !== null) return direct;
  const givenUp = differences.reduce((needed, difference) => {
    const fewer = needed.filter((each) => each !== difference);
    return without(fewer) ? fewer : needed;
  }, differences);
  return without(givenUp) ?? { experiment, run: setUpExperiment(protocol, experiment) };
};

/** Plans an experiment in the setup of a run. Throws if the experiment does not work even in its own setup. */
export const planExperiment = (
  { protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>,
  experiment: FreePlayExperiment,
  experiments: readonly FreePlayExperiment[],
): ExperimentPlan => {
  const setup = userSetupOf(protocol, scenario, experiments);
  const adapted = adaptClosely(protocol, experiment, setup);
  const planned = adapted.run.scenario;
  const system = setup.freePlay?.system;
  const isChosenIn = (chosen: Scenario, { id }: SettingDifference): boolean =>
    settingDifferencesOf(protocol, chosen).some((each) => each.id === id);
  // A model of a real system, such as etcd, can depend on a value that is also the protocol's default.
  const definesSystem = (difference: SettingDifference): boolean =>
    difference.id in (findSystem(protocol.id, system)?.settings.parameters ?? {}) ||
    isChosenIn(systemSetupOf(protocol, system), difference);
  const needs = settingDifferencesOf(protocol, setup, planned).filter(
    (each) => isChosenIn(setup, each) || definesSystem(each),
  );
  // If one of the system's defining settings is overridden, drop the system's label, because the cluster no longer
  // models it.
  if (needs.some(definesSystem)) adapted.run.annotate(labelExperiment({}, experiment));
  return {
    adapted,
    needs,
    changed: isFreePlay(scenario) ? settingDifferencesOf(protocol, planned, scenario) : [],
  };
};
