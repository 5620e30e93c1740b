/**
 * Lets a new run reuse the judged results of an earlier one. Undo and a change of branch create another run with the
 * same beginning, whose requests need not be judged again.
 */
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { DetectedResultChange, KnownResultChanges } from './change-log.ts';

/** Every change of a request's result that was found in a scenario before `beforeMicros`. */
export interface InheritedResultChanges {
  readonly scenario: Scenario;
  readonly changes: readonly DetectedResultChange[];
  readonly beforeMicros: Micros;
}

/** Returns the time before which two scenarios have the same events. */
const findDivergence = (one: Scenario, other: Scenario): Micros => {
  const setupOf = (scenario: Scenario) => ({ ...scenario, script: [], untilMicros: 0 });
  if (!isSameValue(setupOf(one), setupOf(other))) return 0;
  const count = one.script.findIndex((entry, index) => entry !== other.script[index]);
  const rest = [one, other].flatMap(({ script }) =>
    script.slice(count < 0 ? one.script.length : count),
  );
  return Math.min(...rest.map(({ atMicros }) => atMicros));
};

/** Returns the inherited changes that are also true of a run. */
export const selectInheritedResultChanges = (
  run: Run,
  { beforeMicros, changes, scenario }: InheritedResultChanges,
): KnownResultChanges => {
  const eventCount = run.events.countUntil(
    Math.min(beforeMicros, findDivergence(scenario, run.scenario)) - 1,
  );
  return { changes: changes.filter(({ foundAtEvent }) => foundAtEvent < eventCount), eventCount };
};
