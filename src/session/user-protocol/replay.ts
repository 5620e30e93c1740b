/* Carries a run's setup and actions over to another version of its code. */
import { FOUND_RUN_TITLE } from '../../hunt/found.ts';
import { advanceIncrementally, type InterruptibleTask } from '../../narration/index.ts';
import {
  findSetupProblem,
  isSetupScriptEntry,
  replayInOtherSetupIncrementally,
  scenarioWithoutActions,
  settingDifferencesOf,
} from '../../narration/setup.ts';
import { freePlayOf, isFreePlay, libraryIdOf } from '../../protocols/free-play.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  describeDisabledEntries,
  findStaleInterventionsIncrementally,
} from '../branches/stale-interventions.ts';
import { MAX_REPLAYED_EVENTS } from '../setup/last-ending.ts';
import { type ReplayOnNewCode, startRunWithoutActions } from './first-run.ts';

/**
 * Returns the setup for new code. A setup that the user has changed is kept if the new code accepts it, and otherwise
 * the new code's default is used.
 */
const carrySetup = (protocol: Protocol, shown: Run) => {
  const own = { ...scenarioWithoutActions(shown.scenario), protocol: protocol.id };
  const usual = freePlayOf(protocol).scenario;
  const isChanged =
    !isFreePlay(own) ||
    settingDifferencesOf(shown.protocol, own, freePlayOf(shown.protocol).scenario).length > 0;
  const problem = isChanged ? findSetupProblem(protocol, own) : null;
  return {
    setup: isChanged && problem === null ? own : usual,
    gaps: problem === null ? [] : [`The setup was reset, because it does not fit. ${problem}`],
  };
};

const isFoundRun = ({ scenario }: Run): boolean => scenario.title === FOUND_RUN_TITLE;

/**
 * Repeats the actions at their original times, and stops at the last. A run that the search found goes on to the moment
 * that is shown, so that the verdict says whether the edit has removed the violation. Unlike a replay by phase, this
 * does not run the old code.
 */
function* replayByTime(
  protocol: Protocol,
  shown: Run,
  setup: Scenario,
): InterruptibleTask<ReplayOnNewCode> {
  const actions = shown.scenario.script.filter((entry) => !isSetupScriptEntry(entry));
  const wanted = { ...setup, script: [...setup.script, ...actions] };
  const stale = yield* findStaleInterventionsIncrementally(protocol, wanted);
  const script = wanted.script.filter((entry) => !stale.includes(entry));
  const run = Run.start(protocol, { ...wanted, script }, runOptions);
  const lastMicros = isFoundRun(shown) ? shown.nowMicros : (script.at(-1)?.atMicros ?? 0);
  yield* advanceIncrementally(run, Math.min(shown.nowMicros, lastMicros));
  return {
    run,
    atMicros: run.nowMicros,
    gaps: stale.length > 0 ? [describeDisabledEntries(stale)] : [],
  };
}

function* replayActions(
  protocol: Protocol,
  shown: Run,
  setup: Scenario,
): InterruptibleTask<ReplayOnNewCode> {
  if (!isFoundRun(shown) && shown.scenario.script.every(isSetupScriptEntry))
    return startRunWithoutActions(protocol, setup);
  try {
    if (isFreePlay(shown.scenario) && shown.records.length <= MAX_REPLAYED_EVENTS)
      return yield* replayInOtherSetupIncrementally(shown, setup, protocol);
  } catch (error) {
    // Fall back to a replay by time. A replay by phase also runs the old code, which may have the very error that is
    // being fixed.
    if (!(error instanceof ScenarioError && endsRunEarly(error))) throw error;
  }
  return yield* replayByTime(protocol, shown, setup);
}

/**
 * Replays the user's actions on new code, which may have another ID. A story opens again from its new text.
 * @throws ScenarioError if the new code fails before the moment to show
 */
export function* replayActionsOnNewCode(
  protocol: Protocol,
  shown: Run,
): InterruptibleTask<ReplayOnNewCode> {
  const storyId = !isFreePlay(shown.scenario) && libraryIdOf(shown.protocol, shown.scenario);
  if (storyId)
    return startRunWithoutActions(
      protocol,
      protocol.scenarios.find(({ id }) => id === storyId)?.scenario,
    );
  const { gaps, setup } = carrySetup(protocol, shown);
  const replay = yield* replayActions(protocol, shown, setup);
  return { ...replay, gaps: [...gaps, ...replay.gaps] };
}
