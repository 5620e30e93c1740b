import type { StoreApi } from 'zustand';
import { hasLaterAction, nextStopMicros } from '../../narration/index.ts';
import type { Playback } from '../playback/playback.ts';
import { DEFAULT_SPEED } from '../playback/player.ts';
import type { SessionState } from '../state.ts';
import { isDrivenByHand } from './mode.ts';

/** Play shows each move for this long at the usual speed. */
const MOVE_MILLIS = 1_500;

/** Creates Play for a run by hand, whose moves are too close together for the clock. `release` ends the standstill. */
export const createPlayByHand = (
  store: StoreApi<SessionState>,
  { clockLink, drive, isPlaying, player, theRun, travel }: Playback,
  release: () => void,
) => {
  /** Takes over from the clock: shows the recorded moves one at a time, and rests after the last. */
  const replayMoves = (fromEvent: number): void => {
    if (!isPlaying()) return;
    const run = theRun();
    player.send({ type: 'pause' });
    // The frame in which time stopped may have passed some moves.
    const first = run.interventions.find(
      ({ entry, index }) =>
        index >= fromEvent && index < run.eventCount && 'byHand' in entry.intervention,
    );
    if (first) travel(() => run.seekTo(first.atMicros));
    if (nextStopMicros(run) === null) return;
    let shownMillis = MOVE_MILLIS / 2;
    drive((millis) => {
      shownMillis += (millis * store.getState().speed) / DEFAULT_SPEED;
      if (shownMillis < MOVE_MILLIS) return;
      shownMillis = 0;
      const toMicros = nextStopMicros(run) ?? run.nowMicros;
      run.live(() => run.advanceTo(toMicros));
      player.send({ type: 'advanced', positionMicros: run.nowMicros });
      if (isDrivenByHand(run) && nextStopMicros(run) !== null) return;
      player.send({ type: 'pause' });
      if (!isDrivenByHand(run)) player.send({ type: 'play' });
    });
  };

  /** The position of the latest frame that the clock has played. */
  let playedEvents: number | null = null;
  store.subscribe(({ run }) => {
    const fromEvent = playedEvents;
    playedEvents = run && isPlaying() ? run.eventCount : null;
    if (run && isDrivenByHand(run) && isPlaying() && !clockLink().isLinked)
      queueMicrotask(() => replayMoves(fromEvent ?? run.eventCount));
  });

  return {
    /** Prepares for the Play button, which lets time run if no recorded move follows. */
    beforePlay(): void {
      const run = theRun();
      if (isDrivenByHand(run) && !hasLaterAction(run)) release();
    },
  };
};
