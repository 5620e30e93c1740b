import { sameData } from '../../scenario/schema/same-data.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { scriptEntryOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { advanceIncrementally, type InterruptibleTask } from '../lookahead/task.ts';
import { computeEpisodeIncrementallyAt, episodeOfLastActionAt } from '../stops/narrator.ts';
import { type ReplayableAction, readReplayableActionsIncrementally } from './actions.ts';
import { spanOfLastActionAt, timeToPhaseAnchor } from './anchor.ts';
import { replayActionsByRoleIncrementally } from './resolve.ts';

type Script = Scenario['script'];

/** A script that the user has corrected, divided at the end of the correction. */
interface Correction {
  /** The corrected script, up to and including the correction. */
  readonly script: Script;
  /** The original script's entries that come after the correction. */
  readonly later: Script;
  /**
   * The time in the original run from which to count phases, when working out which phase the first of `later`
   * followed.
   */
  readonly fromMicros: Micros;
}

/**
 * Divides a script just after an action that the user took in the run's past. Taking that action has removed the later
 * actions from `corrected`, unless they came from a shared link.
 */
export const splitScriptAtAction = (original: Script, corrected: Script): Correction => {
  const end = corrected.findLastIndex((entry) => !original.includes(entry)) + 1;
  const script = corrected.slice(0, end);
  const later = original.filter((entry) => !script.includes(entry));
  return { script, later, fromMicros: script.at(-1)?.atMicros ?? 0 };
};

/** Counts the entries with which two scripts both begin. */
const countShared = (one: Script, other: Script): number => {
  const index = one.findIndex((entry, at) => !sameData(entry, other[at]));
  return index < 0 ? one.length : index;
};

/**
 * Divides a script after the last entry that an edit has added, changed or deleted. Returns null if no action follows.
 * If `write, read` becomes `write, crash, read`, the corrected script is `write, crash`, and `read` is later.
 */
export const splitScriptAtEdit = (original: Script, edited: Script): Correction | null => {
  const start = countShared(original, edited);
  if (start === original.length) return null;
  const sharedCount = countShared(
    original.slice(start).toReversed(),
    edited.slice(start).toReversed(),
  );
  const replaced = original.slice(start, original.length - sharedCount).at(-1);
  // The entries of one instant are one action, so those beside a changed entry stay with it.
  const later = original
    .slice(original.length - sharedCount)
    .filter(({ atMicros }) => atMicros > (replaced?.atMicros ?? 0));
  const script = edited.slice(0, edited.length - later.length);
  const fromMicros = (replaced ?? script.at(-1))?.atMicros ?? 0;
  return later.length === 0 ? null : { script, later, fromMicros };
};

/**
 * Reads the actions after a correction in replayable form. The first is positioned by the phases since the correction,
 * and not since the previous action.
 */
function* readLaterActions(
  run: Run,
  { fromMicros, later }: Correction,
): InterruptibleTask<readonly ReplayableAction[]> {
  const skipped = run.interventions.findIndex((each) => later.includes(scriptEntryOf(each)));
  const record = run.interventions[skipped];
  const [first, ...others] = record ? yield* readReplayableActionsIncrementally(run, skipped) : [];
  if (record === undefined || first === undefined) return [];
  const startMicros = Math.min(record.atMicros, fromMicros);
  const stops = spanOfLastActionAt(run, record.index).stops.filter(
    ({ atMicros, ending }) => atMicros > startMicros || ending,
  );
  const after = timeToPhaseAnchor({ fromMicros: startMicros, stops }, record.atMicros);
  return [{ ...first, after }, ...others];
}

/**
 * Repeats the later actions of `original` after a correction, matched by phase and role, in the setup of `corrected`.
 * The returned run is at its final stop, and `gaps` describes whatever could not be repeated. `loadNarrator` must have
 * finished for the protocol.
 */
export function* replayLaterActionsIncrementally(
  protocol: Protocol,
  original: Scenario,
  corrected: Scenario,
  correction: Correction,
): InterruptibleTask<{ readonly run: Run; readonly gaps: readonly string[] }> {
  const whole = Run.start(protocol, original);
  yield* advanceIncrementally(whole, original.script.at(-1)?.atMicros ?? 0);
  const actions = yield* readLaterActions(whole, correction);
  const { fromMicros, script } = correction;
  // After a deletion, keep the next action from coming before the deleted one's time. It would otherwise be timed from
  // an earlier action, or from the start of the run.
  const isDeletion = script.every((entry) => original.script.some((each) => sameData(each, entry)));
  const { gaps, run } = yield* replayActionsByRoleIncrementally(
    protocol,
    { ...corrected, script },
    actions,
    isDeletion ? fromMicros : 0,
  );
  yield* computeEpisodeIncrementallyAt(run);
  const endMicros = Math.min(
    episodeOfLastActionAt(run)?.stops.at(-1)?.atMicros ?? 0,
    corrected.untilMicros,
  );
  yield* advanceIncrementally(run, Math.max(run.nowMicros, endMicros));
  return { run, gaps: gaps.map(({ text }) => text) };
}
