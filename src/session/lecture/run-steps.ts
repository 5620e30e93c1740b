import {
  followsPhases,
  hasAccount,
  hasHappened,
  listRunStops,
  momentOf,
  outcomesOf,
  withQuestion,
} from '../../narration/index.ts';
import { headlineOf } from '../../narration/results.ts';
import type { Subject } from '../../scenario/stories/subject.ts';
import type { Moment } from '../state.ts';
import type { Session } from '../store.ts';
import { addressViewer } from '../text/address-viewer.ts';

/** A stop of a run that has no written captions. */
export interface RunStep extends Moment {
  readonly text: string;
  readonly subject: Subject | undefined;
}

/** Lists a session's stops from the first action to the moment shown, worded for a class. Call `loadGuide` first. */
export const listRunSteps = ({ playback, store }: Session): readonly RunStep[] => {
  const run = playback.theRun();
  const first = hasAccount(run)
    ? undefined
    : run.interventions.find(({ atMicros }) => atMicros > 0);
  const stops = followsPhases(run)
    ? listRunStops(run)
    : outcomesOf(run).filter((stop) => !stop.isRoutine && hasHappened(stop, run));
  return stops
    .filter(({ event }) => event >= (first?.index ?? 0))
    .map((stop) => ({
      ...momentOf(run, stop),
      text: addressViewer(
        withQuestion({ ...stop, text: headlineOf(stop) }),
        stop,
        store.getState(),
        true,
      ),
      subject: stop.subject,
    }));
};
