import {
  isSteppedByPhase,
  loadNarrator,
  type NarrationStop,
  stopsInOrder,
} from '../../narration/index.ts';
import { settingDifferencesOf } from '../../narration/setup.ts';
import { isFreePlay } from '../../protocols/free-play.ts';
import type { Micros } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { MAX_REPLAYED_EVENTS } from '../setup/last-ending.ts';
import type { RunShownInLecture } from './beginning.ts';

/**
 * Lists a run's stops from its first action on. Server names are removed from the captions, so that runs whose setups
 * have different leaders can be compared.
 */
const listLessons = (run: Run): readonly NarrationStop[] => {
  const stops = [...stopsInOrder(run)];
  const first = stops.findIndex(({ atMicros, type }) => type === 'action' && atMicros > 0);
  return first < 0
    ? []
    : stops.slice(first).map((stop) => ({ ...stop, text: stop.text.replace(/\bn\d+\b/g, '') }));
};

/**
 * Compares a run with one that the lecture has shown with other settings. Returns the time of the first action whose
 * steps differ, or else of the last action. Returns undefined if the runs are unrelated, or too long to compare.
 */
export const findFirstChangedActionMicros = async (
  run: Run,
  shown: RunShownInLecture,
): Promise<Micros | undefined> => {
  const { protocol, scenario } = run;
  const isChanged =
    [scenario, shown.scenario].every((each) => isFreePlay(each) && each.protocol === protocol.id) &&
    scenario.seed === shown.scenario.seed &&
    settingDifferencesOf(protocol, scenario, shown.scenario).length > 0;
  if (!isChanged || run.eventCount > MAX_REPLAYED_EVENTS) return undefined;
  await loadNarrator(protocol);
  const earlier = Run.start(protocol, shown.scenario);
  if (!isSteppedByPhase(run) || !earlier.advanceSome(shown.endMicros, MAX_REPLAYED_EVENTS))
    return undefined;
  const [old, fresh] = [listLessons(earlier), listLessons(run)];
  const index = fresh.findIndex(({ text }, each) => text !== old[each]?.text);
  return fresh.slice(0, index < 0 ? undefined : index + 1).findLast(({ action }) => action)
    ?.atMicros;
};
