import type { Micros } from '../../sim/data/time.ts';
import { findMoveEnd, hasMovesByHand } from '../../sim/run/by-hand.ts';
import type { Run } from '../../sim/run/run.ts';
import { type InterruptibleTask, runToCompletion } from '../lookahead/task.ts';
import { hasHappened, type NarratedOutcome } from '../model/outcome.ts';
import type { NarrationStop } from '../model/stop.ts';
import { stopsAroundPosition } from './current-stop.ts';
import {
  computeEpisodeIncrementallyAt,
  episodeOfLastActionAt,
  firstActionOfEpisodeAt,
  isNarratedAsWholeScript,
  isSteppedByPhase,
} from './narrator.ts';

/** A position in a run. It includes the event count, because several positions can have the same time. */
export type RunPosition = Pick<Run, 'eventCount' | 'nowMicros'>;

/** Whether the script has an action after the position shown, even at the same instant. */
export const hasLaterAction = (run: Run): boolean => actionTimesAhead(run).length > 0;

const actionTimesAhead = ({
  eventCount,
  interventions,
  nowMicros,
  scenario,
}: Run): readonly Micros[] =>
  [
    ...interventions.filter(({ index }) => index >= eventCount),
    ...scenario.script.filter(({ atMicros }) => atMicros > nowMicros),
  ].map(({ atMicros }) => atMicros);

/**
 * Returns the time of the next stop, where Next pauses: a phase, an ending or a scripted action. Returns null if there
 * is none, or if the run is not stepped by phase.
 */
export const nextStopTimeMicros = (run: Run): Micros | null => {
  const episode = episodeOfLastActionAt(run);
  if (episode === null) return null;
  const { stops, traffic } = episode;
  const shown = stopsAroundPosition(run);
  const merged = shown.find(({ lastStep }) => lastStep)?.lastStep;
  const violations = shown.filter(
    ({ event, kind }) => kind === 'violated' && event < run.eventCount,
  );
  const actionTimes = isNarratedAsWholeScript(run) ? [] : actionTimesAhead(run);
  const times = [
    ...stops.filter((stop) => stop !== merged),
    ...violations,
    ...(traffic ? [traffic] : []),
  ]
    .map(({ atMicros }) => atMicros)
    .concat(episode.nextActionMicros ?? [])
    .filter((atMicros) => atMicros > run.nowMicros)
    .concat(
      hasMovesByHand(run) && actionTimes.length > 0
        ? findMoveEnd(run, Math.min(...actionTimes))
        : actionTimes,
    )
    .filter((atMicros) => atMicros <= run.scenario.untilMicros);
  return times.length === 0 ? null : Math.min(...times);
};

/** Returns the stops of the episode (all that follows one action) at a position, up to that position. */
const stopsUpTo = (run: Run, end: RunPosition): readonly NarrationStop[] => {
  // Compute the episode first. In an animated run, `stopsAroundPosition` would otherwise return no stops.
  episodeOfLastActionAt(run, end.eventCount);
  return stopsAroundPosition(run, end.eventCount).filter(
    (stop) => !stop.isRoutine && hasHappened(stop, end),
  );
};

/** Yields the position shown, and then the position at which each earlier episode was left. */
function* episodeEnds(run: Run): Generator<RunPosition, void> {
  for (let end: RunPosition = run; ; ) {
    yield end;
    const action = firstActionOfEpisodeAt(run, end.eventCount);
    if (action === undefined || action.atMicros === 0) return;
    end = { eventCount: action.index, nowMicros: action.atMicros };
  }
}

/**
 * Yields the stops up to the position shown, latest first. Each earlier action that it reaches may need a lookahead
 * simulation.
 */
export function* stopsSoFar(run: Run): Generator<NarrationStop, void> {
  for (const end of episodeEnds(run)) yield* stopsUpTo(run, end).toReversed();
}

/** Returns the stops that the run has passed since `start`, in order. `shown` is the last stop at or before `start`. */
export const stopsSince = (
  run: Run,
  start: RunPosition,
): { readonly passed: readonly NarrationStop[]; readonly shown?: NarrationStop } => {
  const passed: NarrationStop[] = [];
  for (const stop of stopsSoFar(run)) {
    if (hasHappened(stop, start)) return { passed, shown: stop };
    passed.unshift(stop);
  }
  return { passed };
};

/**
 * Returns the moment to seek to in order to show a stop. If the user took an action at that stop, `eventCount` selects
 * the position just before the action. Otherwise it is null.
 */
export const positionOfStop = (
  run: Run,
  { atMicros, event }: Pick<NarratedOutcome, 'atMicros' | 'event'>,
): { readonly atMicros: Micros; readonly eventCount: number | null } => {
  const action = run.interventions.find((each) => each.atMicros === atMicros && each.index > event);
  return { atMicros, eventCount: action && isSteppedByPhase(run) ? action.index : null };
};

/** Finds the last stop before the position shown, incrementally. */
export function* findPreviousStop(run: Run): InterruptibleTask<NarrationStop | null> {
  for (const end of episodeEnds(run)) {
    yield* computeEpisodeIncrementallyAt(run, end.eventCount);
    const found = stopsUpTo(run, end).findLast((stop) => {
      const { atMicros, eventCount } = positionOfStop(run, stop);
      return atMicros < run.nowMicros || (eventCount ?? run.eventCount) < run.eventCount;
    });
    if (found !== undefined) return found;
  }
  return null;
}

/** Returns the last stop before the position shown, or null. It blocks while it computes any missing lookahead. */
export const previousStop = (run: Run): NarrationStop | null =>
  runToCompletion(findPreviousStop(run));

/** Yields a run's stops in order. Each action's lookahead is computed only when the iteration reaches it. */
export function* stopsInOrder(run: Run): Generator<NarrationStop, void> {
  for (const end of [...episodeEnds(run)].reverse()) yield* stopsUpTo(run, end);
}

/** Lists a run's stops in order, up to the position that it has reached. Call `loadNarrator` first. */
export const listRunStops = (run: Run): readonly NarrationStop[] => [...stopsInOrder(run)];
