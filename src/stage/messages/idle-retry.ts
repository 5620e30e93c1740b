import { episodeComputedSoFar } from '../../narration/index.ts';
import { isFreePlay } from '../../protocols/free-play.ts';
import type { SessionState } from '../../session/state.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';

/**
 * Returns whether a message merely retries a cut link after Play has passed the ending (the last caption about the
 * user's action). Such a message gets no chip or label, since its symbol and cross say enough.
 */
export const isRetryOverCutLinkAfterEnding = (
  { playCaption, run }: SessionState,
  message: MessageInFlight,
): boolean => {
  if (playCaption === null || message.lossReason !== 'cut' || !run || !isFreePlay(run.scenario))
    return false;
  const episode = episodeComputedSoFar(run);
  const last = episode?.stops.at(-1);
  return last?.ending !== undefined && !episode?.traffic && last.atMicros <= run.nowMicros;
};
