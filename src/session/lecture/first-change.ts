import { followsPhases, loadGuide, type Stop, stopsInOrder } from '../../narration/index.ts';
import { differencesOf } from '../../narration/setup.ts';
import { isFreePlay } from '../../protocols/free-play.ts';
import type { Micros } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { MAX_REPLAYED_EVENTS } from '../setup/last-ending.ts';
import type { ShownRun } from './beginning.ts';

/** Lists a run's stops from its first action on, each with a caption that names no node, since another setup may have another leader. */
const listLessons = (run: Run): readonly Stop[] => {
  const stops = [...stopsInOrder(run)];
  const first = stops.findIndex(({ atMicros, type }) => type === 'action' && atMicros > 0);
  return first < 0
    ? []
    : stops.slice(first).map((stop) => ({ ...stop, text: stop.text.replace(/\bn\d+\b/g, '') }));
};

/**
 * Returns the time of the first action that goes otherwise than in a run that was shown with other settings, or else
 * of the last action. Returns undefined if the runs have nothing to do with each other, or are too long to compare.
 */
export const findFirstChange = async (run: Run, shown: ShownRun): Promise<Micros | undefined> => {
  const { protocol, scenario } = run;
  const isChanged =
    [scenario, shown.scenario].every((each) => isFreePlay(each) && each.protocol === protocol.id) &&
    scenario.seed === shown.scenario.seed &&
    differencesOf(protocol, scenario, shown.scenario).length > 0;
  if (!isChanged || run.eventCount > MAX_REPLAYED_EVENTS) return undefined;
  await loadGuide(protocol);
  const earlier = Run.start(protocol, shown.scenario);
  if (!followsPhases(run) || !earlier.advanceSome(shown.endMicros, MAX_REPLAYED_EVENTS))
    return undefined;
  const [old, fresh] = [listLessons(earlier), listLessons(run)];
  const index = fresh.findIndex(({ text }, each) => text !== old[each]?.text);
  return fresh.slice(0, index < 0 ? undefined : index + 1).findLast(({ action }) => action)
    ?.atMicros;
};
