import type { Protocol } from '../../sim/protocol/protocol.ts';
import { scriptEntryOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { advanceInSteps, type Task } from '../forecast/task.ts';
import { episodeAt, prepareEpisodeAt } from '../stops/guide.ts';
import { type Action, readActionsInSteps } from './actions.ts';
import { readAnchor, stretchAt } from './anchor.ts';
import { resolveInSteps } from './resolve.ts';

/** Reads the actions of a run that a corrected script lacks. The first counts its phases from the correction. */
function* readLaterActions(run: Run, corrected: Scenario['script']): Task<readonly Action[]> {
  const skipped = run.interventions.findIndex((each) => !corrected.includes(scriptEntryOf(each)));
  const record = run.interventions[skipped];
  const [first, ...others] = record ? yield* readActionsInSteps(run, skipped) : [];
  if (record === undefined || first === undefined) return [];
  const fromMicros = Math.min(record.atMicros, corrected.at(-1)?.atMicros ?? 0);
  const stops = stretchAt(run, record.index).stops.filter(
    ({ atMicros, ending }) => atMicros > fromMicros || ending,
  );
  return [{ ...first, after: readAnchor({ fromMicros, stops }, record.atMicros) }, ...others];
}

/**
 * Repeats the later actions of `original` after an action in its past, by phase and role. The run stands at its
 * ending, and `gaps` names whatever could not be repeated. The protocol's guide must be loaded.
 */
export function* repeatLaterInSteps(
  protocol: Protocol,
  original: Scenario,
  corrected: Scenario,
): Task<{ readonly run: Run; readonly gaps: readonly string[] }> {
  const whole = Run.start(protocol, original);
  yield* advanceInSteps(whole, original.script.at(-1)?.atMicros ?? 0);
  // A link's later actions have stayed in the script. They are repeated in their turn, too.
  const end = corrected.script.findLastIndex((entry) => !original.script.includes(entry)) + 1;
  const script = corrected.script.slice(0, end);
  const actions = yield* readLaterActions(whole, script);
  const { gaps, run } = yield* resolveInSteps(protocol, { ...corrected, script }, actions);
  yield* prepareEpisodeAt(run);
  const endMicros = Math.min(episodeAt(run)?.stops.at(-1)?.atMicros ?? 0, corrected.untilMicros);
  yield* advanceInSteps(run, Math.max(run.nowMicros, endMicros));
  return { run, gaps: gaps.map(({ text }) => text) };
}
