/** The entry point for a run's settings, and for repeating its actions or an experiment in another setup. */

export {
  askAgainInSteps,
  type ReplayInOtherSetup,
  withAllActions,
} from './experiments/ask-again.ts';
export { findExperiment, loadExperiments, parseActions } from './experiments/experiment.ts';
export { withLetteredSetup } from './experiments/lettered.ts';
export { loadNamedSetup, type NamedSetup } from './experiments/named-setup.ts';
export { planExperiment } from './experiments/plan.ts';
export { isAskedAtOnce } from './experiments/turns.ts';
export { readActions } from './replay/actions.ts';
export { resolve } from './replay/resolve.ts';
export {
  changePlacedSetup,
  NO_REGIONS,
  supportsRegionPlacement,
} from './setup/change-placement.ts';
export {
  differencesOf,
  formatTimeoutScale,
  type Setting,
  type SettingDifference,
  settingsOf,
} from './setup/differences.ts';
export { evenRegions, MAX_REGIONS } from './setup/even-regions.ts';
export { firstLeaderOf } from './setup/first-leader.ts';
export {
  applicableRulesOf,
  distinctValuesOf,
  mainModesOf,
  modesOf,
  sizesOf,
  variantsOf,
} from './setup/modes.ts';
export { formatParameter, formatParameterValue } from './setup/parameter-text.ts';
export {
  changeKeepingLeader,
  leaderRegionOf,
  moveNode,
  placeScenario,
  withLeaderIn,
} from './setup/place-scenario.ts';
export {
  countReplicas,
  findLeaderRegion,
  findReadyPlacement,
  isNewPlacement,
  isRenamedPlacement,
  layOut,
  placementOf,
  placeReady,
  READY_PLACEMENTS,
  serverRegionsOf,
  THREE_REGIONS,
} from './setup/placement.ts';
export { rebaseScenario, type ScenarioChanges } from './setup/rebase.ts';
export {
  canChange,
  changeSetup,
  DEFAULT_FAR_MICROS,
  findSetupProblem,
  setFormula,
  setParameters,
  setRule,
  setupOf,
  spreadClients,
} from './setup/setup.ts';
export { isSetupEntry } from './setup/setup-entry.ts';
export { explainThreeRegions, sizeOnThreeRegions } from './setup/three-regions.ts';
export {
  freePlayStartMicrosOf,
  hasManualTimeouts,
  manualValuesOf,
  needsScaling,
  scaleTimeouts,
  setManualTimeouts,
  timeoutScaleOf,
} from './setup/timeouts.ts';
