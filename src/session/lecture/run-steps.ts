import {
  hasHappened,
  isNarratedAsWholeScript,
  isSteppedByPhase,
  narratedOutcomesOf,
  positionOfStop,
  stopsSoFar,
  stopTextWithQuestion,
} from '../../narration/index.ts';
import { headlineOf } from '../../narration/results.ts';
import type { StopSubject } from '../../scenario/stories/subject.ts';
import type { RunMoment } from '../state.ts';
import type { Session } from '../store.ts';
import { rewordCaptionForViewer } from '../text/address-viewer.ts';

/** A stop of a run that has no written captions. */
export interface ComputedRunStep extends RunMoment {
  readonly text: string;
  readonly subject: StopSubject | undefined;
  readonly isAction: boolean;
}

/**
 * Yields the steps of `listRunSteps`, latest first. It is lazy because each earlier action's stops require a
 * simulation.
 */
export function* runStepsBackwards({ playback, store }: Session): Generator<ComputedRunStep, void> {
  const run = playback.theRun();
  const first = isNarratedAsWholeScript(run)
    ? undefined
    : run.interventions.find(({ atMicros }) => atMicros > 0);
  const stops = isSteppedByPhase(run)
    ? stopsSoFar(run)
    : narratedOutcomesOf(run)
        .filter((stop) => !stop.isRoutine && hasHappened(stop, run))
        .toReversed();
  for (const stop of stops) {
    if (stop.event < (first?.index ?? 0)) continue;
    yield {
      ...positionOfStop(run, stop),
      text: rewordCaptionForViewer(
        stopTextWithQuestion({ ...stop, text: headlineOf(stop) }),
        stop,
        store.getState(),
        true,
      ),
      subject: stop.subject,
      isAction: stop.type === 'action',
    };
  }
}

/** Lists a session's stops from the first action to the moment shown, worded for a class. Call `loadNarrator` first. */
export const listRunSteps = (session: Session): readonly ComputedRunStep[] =>
  [...runStepsBackwards(session)].reverse();
