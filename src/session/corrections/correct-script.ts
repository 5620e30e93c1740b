import type { InterruptibleTask } from '../../narration/index.ts';
import {
  asFreePlay,
  replayLaterActionsIncrementally,
  splitScriptAtEdit,
} from '../../narration/retelling.ts';
import { sameData } from '../../scenario/schema/same-data.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  describeDisabledEntries,
  findStaleInterventionsIncrementally,
} from '../branches/stale-interventions.ts';

/** A story's script after its later actions have been adapted to an edit. */
export interface CorrectedScript {
  /** The new script. It is the edited script's own array if no later action has changed. */
  readonly script: Scenario['script'];
  /** The entries that no longer apply, such as the loss of a message that is never sent. */
  readonly stale: Scenario['script'];
  /** Tells the author what has become of the later actions. */
  readonly notice: string;
}

/** Leaves an edited story's actions at their times, except those that have become impossible. */
export function* keepActionTimes(
  protocol: Protocol,
  edited: Scenario,
): InterruptibleTask<CorrectedScript> {
  const stale = yield* findStaleInterventionsIncrementally(protocol, edited);
  const script =
    stale.length === 0 ? edited.script : edited.script.filter((entry) => !stale.includes(entry));
  return { script, stale, notice: describeDisabledEntries(stale) };
}

/** Repeats the actions after an edit, each after the same phase as in the `original` story and on the server with the same role. */
export function* repeatActionsByPhase(
  protocol: Protocol,
  edited: Scenario,
  original: Scenario,
): InterruptibleTask<CorrectedScript> {
  const correction = splitScriptAtEdit(original.script, edited.script);
  if (correction === null) return yield* keepActionTimes(protocol, edited);
  const { notice, script, stale } = yield* keepActionTimes(protocol, {
    ...edited,
    script: correction.script,
  });
  try {
    const { gaps, run } = yield* replayLaterActionsIncrementally(
      protocol,
      asFreePlay(original),
      asFreePlay(edited),
      { ...correction, script },
    );
    return {
      script: sameData(run.scenario.script, edited.script) ? edited.script : run.scenario.script,
      stale,
      notice: [notice, ...gaps].join(' ').trim(),
    };
  } catch (error) {
    // A run that a changed formula halts with an error has no phases to match, so keep the original times.
    if (!(error instanceof ScenarioError && endsRunEarly(error))) throw error;
    return yield* keepActionTimes(protocol, edited);
  }
}
