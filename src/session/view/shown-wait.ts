import { copiesWrittenByRequest } from '../../narration/cluster.ts';
import { type RequestWaitBreakdown, traceRequestWait } from '../../narration/waits.ts';
import type { FigureColour } from '../../sim/protocol/figure.ts';
import type { SessionState } from '../state.ts';
import { clusterSummaryOf, colourOfValue } from './cluster-summary.ts';
import { requestOfWaitTab } from './wait-tab.ts';

/**
 * Returns the request's wait that the side view shows, if any. It is null during a seek, which tracing the wait would
 * slow down.
 */
export const shownWaitOf = ({
  pendingSeek,
  run,
  sideView,
}: SessionState): RequestWaitBreakdown | null => {
  const request = run && pendingSeek === null && requestOfWaitTab(run, sideView);
  return request ? traceRequestWait(run, request) : null;
};

/**
 * Returns the colour of a request's wait on the stage and in its diagram. That is the written value's colour, or the
 * accent colour if the value has none or is grey like the other messages.
 */
export const waitColourOf = (
  state: SessionState,
  { request }: RequestWaitBreakdown,
): FigureColour => {
  const summary = clusterSummaryOf(state);
  const [copy] = state.run ? copiesWrittenByRequest(state.run.protocol, request.operation) : [];
  const colour = copy && summary && colourOfValue(summary, copy.label);
  return colour && typeof colour === 'object' && ('value' in colour || colour.epoch)
    ? colour
    : 'accent';
};
