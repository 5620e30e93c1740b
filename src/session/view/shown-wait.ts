import { requestCopies } from '../../narration/cluster.ts';
import { type RequestWait, traceWait } from '../../narration/waits.ts';
import type { FigureColour } from '../../sim/protocol/figure.ts';
import type { SessionState } from '../state.ts';
import { clusterSummaryOf, colourOfValue } from './cluster-summary.ts';
import { requestOfTab } from './wait-tab.ts';

/** Returns the wait that the side view shows, if any. Tracing it would slow a long seek down. */
export const shownWaitOf = ({ pendingSeek, run, sideView }: SessionState): RequestWait | null => {
  const request = run && pendingSeek === null && requestOfTab(run, sideView);
  return request ? traceWait(run, request) : null;
};

/** Returns the colour of a wait on the stage and in its diagram: that of the value written, unless it is grey like the other messages. */
export const waitColourOf = (state: SessionState, { request }: RequestWait): FigureColour => {
  const summary = clusterSummaryOf(state);
  const [copy] = state.run ? requestCopies(state.run.protocol, request.operation) : [];
  const colour = copy && summary && colourOfValue(summary, copy.label);
  return colour && typeof colour === 'object' && ('value' in colour || colour.epoch)
    ? colour
    : 'accent';
};
