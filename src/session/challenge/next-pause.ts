import type { Game } from '../../course/challenges/game.ts';
import { episodeOfLastActionAt, MIN_STOP_GAP_MICROS } from '../../narration/index.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';

/** The number of presses of Play that use up a challenge's time once nothing more happens. */
const IDLE_PRESSES = 4;

/**
 * Returns the time at which Play pauses in a challenge, so that time is left for further moves: at a client's next
 * reply, or once the last move has taken effect.
 */
export const nextPauseMicros = (game: Game, run: Run): Micros => {
  const { challenge, deadlineMicros, startMicros } = game;
  if (challenge.allowances.every((_, index) => game.remaining(index) === 0)) return deadlineMicros;
  const isAhead = (micros: Micros): boolean => run.nowMicros < micros && micros < deadlineMicros;
  const stops = episodeOfLastActionAt(run)?.stops ?? [];
  // Pause just after a reply, because a request that began at the very instant of the reply would be concurrent with
  // it.
  const replies = (stops.at(-1)?.ending?.allClaims ?? []).flatMap(({ request }) =>
    request?.completedAtMicros ? request.completedAtMicros + MIN_STOP_GAP_MICROS : [],
  );
  const restMicros =
    stops.map(({ atMicros }) => atMicros).findLast(isAhead) ??
    run.nowMicros + Math.ceil((deadlineMicros - startMicros) / IDLE_PRESSES);
  return Math.min(deadlineMicros, restMicros, ...replies.filter(isAhead));
};
