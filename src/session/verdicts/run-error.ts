import { currentCaptionStop, describeErrorAfterEnding } from '../../narration/index.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { SessionState } from '../state.ts';

/** Returns the error in a user's code that has just refused an action, or that stops the run at the moment shown. */
export const userCodeErrorOf = ({
  actionError,
  failedAt,
  run,
}: Pick<SessionState, 'actionError' | 'failedAt' | 'run'>): string | undefined => {
  if (run === null || !isUserProtocol(run.protocol)) return undefined;
  // An action error has a cause only if the code threw an exception.
  if (actionError?.cause !== undefined) return actionError.text;
  const isThere =
    failedAt?.run === run &&
    failedAt.scenario === run.scenario &&
    failedAt.eventCount === run.eventCount;
  return isThere ? failedAt.text : describeErrorAfterEnding(currentCaptionStop(run));
};
