import { isNarratedAsWholeScript } from '../../narration/index.ts';
import { isFreePlay, libraryIdOf } from '../../protocols/free-play.ts';
import { sameData } from '../../scenario/schema/same-data.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { firstStopMicros, isStory } from '../story/story-state.ts';
import { runKeyOf } from './span.ts';

/** A run that a lecture has shown, and the virtual time at which the lecture left it. */
export interface RunShownInLecture {
  readonly scenario: Scenario;
  readonly endMicros: Micros;
}

/**
 * Returns the time at which a run's content begins, usually its first stop or action, or null if nothing has been done
 * in it. A generated run begins where it was opened, unless a link has opened it past its first action.
 */
export const firstActionMicrosOf = (
  { protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>,
  openedAtMicros: Micros,
): Micros | null => {
  if (isStory(scenario)) return firstStopMicros(scenario);
  if (isNarratedAsWholeScript({ scenario })) return 0;
  const actionMicros = scenario.script.find(({ atMicros }) => atMicros > 0)?.atMicros;
  // In the user's own cluster, the actions at time 0 are only the setup.
  if (isFreePlay(scenario) || libraryIdOf(protocol, scenario) !== undefined)
    return actionMicros ?? null;
  return Math.min(openedAtMicros, actionMicros ?? 0);
};

/** Returns the time of a run's first new action, if it continues one that has been shown. */
export const firstNewActionMicrosOf = (
  scenario: Scenario,
  { endMicros, scenario: earlier }: RunShownInLecture,
): Micros | undefined => {
  if (isStory(scenario) || isStory(earlier) || scenario.protocol !== earlier.protocol)
    return undefined;
  const played = earlier.script.filter(({ atMicros }) => atMicros <= endMicros);
  const start = scenario.script.slice(0, played.length);
  const isContinued =
    played.some(({ atMicros }) => atMicros > 0) &&
    sameData([start, scenario.network ?? {}], [played, earlier.network ?? {}]) &&
    runKeyOf({ ...scenario, script: [] }) === runKeyOf({ ...earlier, script: [] });
  return isContinued ? scenario.script[played.length]?.atMicros : undefined;
};
