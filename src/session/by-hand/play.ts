import type { StoreApi } from 'zustand';
import { hasLaterAction, nextStopTimeMicros } from '../../narration/index.ts';
import type { Playback } from '../playback/playback.ts';
import { DEFAULT_SPEED } from '../playback/player.ts';
import type { SessionState } from '../state.ts';
import { isDrivenByHand } from './mode.ts';

/** The real time for which Play shows each move, at the default speed. */
const MOVE_MILLIS = 1_500;

/**
 * Implements Play for a run in By hand mode, whose moves are too close together in virtual time for the ordinary clock.
 * `release` leaves that mode, and lets time run.
 */
export const createPlayByHand = (
  store: StoreApi<SessionState>,
  { clockLink, drive, isPlaying, player, theRun, travel }: Playback,
  release: () => void,
) => {
  /** Takes over from the clock, shows the recorded moves one at a time, and pauses after the last. */
  const replayMoves = (fromEvent: number): void => {
    if (!isPlaying()) return;
    const run = theRun();
    player.send({ type: 'pause' });
    // The frame that reached By hand mode may have passed some moves, so go back to the first of them.
    const first = run.interventions.find(
      ({ entry, index }) =>
        index >= fromEvent && index < run.eventCount && 'byHand' in entry.intervention,
    );
    if (first) travel(() => run.seekTo(first.atMicros));
    if (nextStopTimeMicros(run) === null) return;
    let shownMillis = MOVE_MILLIS / 2;
    drive((millis) => {
      shownMillis += (millis * store.getState().speed) / DEFAULT_SPEED;
      if (shownMillis < MOVE_MILLIS) return;
      shownMillis = 0;
      const toMicros = nextStopTimeMicros(run) ?? run.nowMicros;
      run.live(() => run.advanceTo(toMicros));
      player.send({ type: 'advanced', positionMicros: run.nowMicros });
      if (isDrivenByHand(run) && nextStopTimeMicros(run) !== null) return;
      player.send({ type: 'pause' });
      if (!isDrivenByHand(run)) player.send({ type: 'play' });
    });
  };

  /** The event count after the latest frame of Play, or null while not playing. */
  let playedEvents: number | null = null;
  store.subscribe(({ run }) => {
    const fromEvent = playedEvents;
    playedEvents = run && isPlaying() ? run.eventCount : null;
    if (run && isDrivenByHand(run) && isPlaying() && !clockLink().isLinked)
      queueMicrotask(() => replayMoves(fromEvent ?? run.eventCount));
  });

  return {
    /**
     * Call this before the Play button takes effect. If no recorded move follows, it leaves By hand mode, so that time
     * runs.
     */
    beforePlay(): void {
      const run = theRun();
      if (isDrivenByHand(run) && !hasLaterAction(run)) release();
    },
  };
};
