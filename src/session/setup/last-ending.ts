import {
  advanceIncrementally,
  computeEpisodeIncrementallyAt,
  episodeOfLastActionAt,
  type InterruptibleTask,
  loadedNarrator,
} from '../../narration/index.ts';
import { runPastAllActions } from '../../narration/setup.ts';
import { Run } from '../../sim/run/run.ts';
import type { ShownEnding } from '../state.ts';

/**
 * The longest run, in events, whose actions are replayed by phase in another setup. A longer run would take too long.
 */
export const MAX_REPLAYED_EVENTS = 100_000;

/** Returns the ending after a run's last action, with the violations up to then. */
export function* lastEndingOf(run: Run): InterruptibleTask<ShownEnding | undefined> {
  const whole = yield* runPastAllActions(run);
  yield* computeEpisodeIncrementallyAt(whole);
  const shown = episodeOfLastActionAt(whole);
  // A move in By hand mode shows no ending, but the narrator can still compute one, for when the cluster is at rest.
  const episode = shown?.isMove
    ? loadedNarrator(whole)?.episodeFrom(whole, shown.fromEvent)
    : shown;
  const stop = episode?.stops.findLast(({ ending }) => ending);
  if (stop?.ending === undefined) return undefined;
  const judged =
    run.knownUntilMicros >= stop.atMicros ? run : Run.start(run.protocol, run.scenario);
  if (judged !== run) yield* advanceIncrementally(judged, stop.atMicros);
  return {
    atMicros: Math.min(stop.atMicros, shown?.stops.at(-1)?.atMicros ?? stop.atMicros),
    // In By hand mode, keep only the claims about requests. A claim about the cluster would mistake the waiting
    // messages for a broken network.
    allClaims: stop.ending.allClaims.filter(({ request }) => request || !shown?.isMove),
    answer: stop.ending.claims.find(({ source }) => source === 'answer'),
    violated: judged.broken
      .filter(({ atMicros }) => atMicros <= stop.atMicros)
      .map(({ monitor }) => monitor),
  };
}
