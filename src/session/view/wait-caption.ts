import { currentCaptionStop, episodeComputedSoFar } from '../../narration/index.ts';
import { formatWaitDuration, worstClaim } from '../../narration/results.ts';
import { describeClientWait, describeLatency, summarizeWait } from '../../narration/waits.ts';
import { hasStopAfter } from '../page/run-edges.ts';
import type { SessionState } from '../state.ts';
import { shownWaitOf } from './shown-wait.ts';

/**
 * Returns the caption to show above the diagram of a request's wait. At the request's ending and at the run's last
 * stop, it adds how long the client waited. An ending that only lists the servers with a copy is replaced, since it
 * suggests that the client waited for all of them. For a run other than the page's own, pass `isLast` at its last stop,
 * because only the page's later stops are known here.
 */
export const withWaitCaption = (caption: string, state: SessionState, isLast = false): string => {
  const { playCaption, run } = state;
  const wait = playCaption === null ? shownWaitOf(state) : null;
  if (!run || !wait || wait.status === 'waiting') return caption;
  const { ending, question } = currentCaptionStop(run) ?? {};
  const isOwn =
    wait.request.invokedAtMicros >= (episodeComputedSoFar(run)?.firstAction?.atMicros ?? 0);
  const isDue = isLast || (ending && isOwn) || (state.mode === 'paused' && !hasStopAfter(run));
  if (!isDue || caption.includes(` ${formatWaitDuration(wait.micros)}`)) return caption;
  if (wait.status !== 'answered') return `${caption} ${describeClientWait(wait).title}.`;
  const isPlain = isOwn && !question && worstClaim(ending?.claims ?? []) === null;
  return isPlain ? summarizeWait(wait) : `${caption} ${describeLatency(wait)}`;
};
