import { isLookaheadPending, nextStopTimeMicros } from '../../narration/index.ts';
import type { Run } from '../../sim/run/run.ts';
import type { RunMoment } from '../state.ts';
import type { Session } from '../store.ts';

/**
 * The longest virtual time by which the second cluster is advanced directly. A longer gap uses a seek, which may take
 * several frames.
 */
const MAX_PLAYED_MICROS = 1_000_000;

/** Returns the second run's moment for the first's: the same time, and before the same actions of that instant. */
const correspondingMoment = (first: Run, second: Run): RunMoment => {
  const { eventCount, nowMicros } = first;
  const actionsOf = ({ interventions }: Run) =>
    interventions.filter(({ atMicros }) => atMicros === nowMicros);
  const pending = actionsOf(first).findIndex(({ index }) => index >= eventCount);
  return { atMicros: nowMicros, eventCount: actionsOf(second)[pending]?.index ?? null };
};

/** Brings the second session to the position and the play state of the first. */
export const syncSecondSessionClock = (first: Session, { playback, store }: Session): void => {
  const [lead, run] = [first.playback.theRun(), playback.theRun()];
  const { player } = playback;
  const { pendingSeek, speed } = first.store.getState();
  // Do not follow during a seek or search, which simulates beyond the moment shown.
  if (pendingSeek !== null) return;
  if (run.scenario.untilMicros < lead.scenario.untilMicros) {
    run.prolong(lead.scenario.untilMicros);
    player.send({ type: 'prolong', endMicros: lead.scenario.untilMicros });
  }
  const isPlaying = first.playback.isPlaying();
  if (store.getState().speed !== speed) player.send({ type: 'setSpeed', speed });
  if (playback.isPlaying() !== isPlaying) player.send({ type: isPlaying ? 'play' : 'pause' });
  const goal = correspondingMoment(lead, run);
  const isThere =
    run.nowMicros === goal.atMicros &&
    (goal.eventCount === null
      ? run.events.atMicrosOf(run.eventCount) !== goal.atMicros
      : run.eventCount === goal.eventCount);
  const isMoving =
    first.store.getState().mode === 'playing' &&
    goal.atMicros >= run.nowMicros &&
    goal.eventCount === null;
  const hasStopped =
    store.getState().actionError?.place === 'transport' && goal.atMicros >= run.nowMicros;
  if (hasStopped) return;
  try {
    if (isMoving && goal.atMicros - run.nowMicros < MAX_PLAYED_MICROS)
      run.live(() => run.advanceTo(goal.atMicros));
    else if (!isThere) playback.startSeek(goal);
  } catch (error) {
    playback.showError(error, 'transport');
  }
  if (run.nowMicros === goal.atMicros && playback.positionMicros() !== first.shownMicros())
    player.send({ type: 'moved', positionMicros: first.shownMicros() });
};

/** Returns the runs that set a pair's pace: those that have a stop ahead or may have one, or both if neither does. */
export const findRunsThatSetPace = (runs: readonly Run[]): readonly Run[] => {
  const busy = runs.filter((run) => isLookaheadPending(run) || nextStopTimeMicros(run) !== null);
  return busy.length > 0 ? busy : runs;
};
