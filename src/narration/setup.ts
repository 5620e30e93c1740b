/** The entry point for a run's settings, and for repeating its actions or an experiment in another setup. */

export {
  type ReplayInOtherSetup,
  replayInOtherSetupIncrementally,
  runPastAllActions,
} from './experiments/ask-again.ts';
export { findExperiment, loadExperiments, parseStoryActions } from './experiments/experiment.ts';
export { withLettersAsSetupValues } from './experiments/lettered.ts';
export {
  type ExperimentOrRealSystemSetup,
  loadExperimentOrRealSystemSetup,
} from './experiments/named-setup.ts';
export { planExperiment } from './experiments/plan.ts';
export { promptsFirstTurnAtOnce } from './experiments/turns.ts';
export { readReplayableActions } from './replay/actions.ts';
export { replayActionsByRole } from './replay/resolve.ts';
export {
  changeSetupWithRegions,
  NO_REGIONS_SETTING,
  supportsRegionPlacement,
} from './setup/change-placement.ts';
export {
  type DescribedSetting,
  describedSettingsOf,
  formatTimeoutScale,
  type SettingDifference,
  settingDifferencesOf,
} from './setup/differences.ts';
export { divideIntoEqualRegions, MAX_REGIONS } from './setup/even-regions.ts';
export { firstLeaderOf } from './setup/first-leader.ts';
export {
  applicableRulesOf,
  distinctParameterValuesOf,
  mainModeParametersOf,
  modeParametersOf,
  setupVariantsOf,
  validClusterSizesOf,
} from './setup/modes.ts';
export { formatParameter, formatParameterValue } from './setup/parameter-text.ts';
export {
  changeSetupKeepingLeaderRegion,
  leaderRegionOf,
  moveNodeToRegion,
  scenarioForRegionPlacement,
  withLeaderInRegion,
} from './setup/place-scenario.ts';
export {
  applyPresetPlacement,
  changesPlacement,
  countReplicas,
  findLeaderRegion,
  findPresetPlacement,
  isEquivalentPlacement,
  PRESET_PLACEMENTS,
  regionPlacementOf,
  serverRegionsOf,
  spreadNodesOverRegions,
  THREE_REGION_PLACEMENT,
} from './setup/placement.ts';
export { applySettingsToScenario, type ScenarioChanges } from './setup/rebase.ts';
export {
  changeSetup,
  DEFAULT_INTERCONTINENTAL_MICROS,
  findSetupProblem,
  formulaChange,
  isSetupChangeValid,
  parametersChange,
  ruleSwitchChange,
  scenarioWithoutActions,
  spreadClientsOverDataCentres,
} from './setup/setup.ts';
export { isSetupScriptEntry } from './setup/setup-entry.ts';
export { clusterSizeForThreeRegions, explainThreeRegionAdjustment } from './setup/three-regions.ts';
export {
  freePlayStartMicrosOf,
  hasManualTimeouts,
  manualTimeoutsChange,
  manualTimeoutValuesOf,
  needsLongerTimeouts,
  scaledTimeoutsChange,
  timeoutScaleOf,
} from './setup/timeouts.ts';
