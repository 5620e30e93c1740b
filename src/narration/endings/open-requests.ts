import { formatUserWrite } from '../../protocols/families/stores/fates.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { isRequestLostOrDiscarded } from '../model/result.ts';

/**
 * If a request's client is still waiting, replaces a result of “discarded” or “lost” with “Needs a retry”. The
 * protocol's word applies to one attempt, such as a log entry, but the client can send the request again, and it may
 * then commit.
 */
export const keepWaitingRequestPending = (fate: RequestFateClaim): RequestFateClaim => {
  const { cause, request, result } = fate;
  if (request.outcome !== 'open' || !isRequestLostOrDiscarded(result)) return fate;
  const label = 'Needs a retry';
  const subject = updatesOneKey(request) ? formatUserWrite(request) : 'Your request';
  return {
    source: 'plain',
    kind: 'needs-retry',
    label,
    value: request.id,
    request,
    text: `${subject} needs a retry, because ${cause ?? 'the servers have dropped this attempt'}. ${request.client} is still waiting.`,
    result: { ...result, effect: 'pending', label, needsRetry: true },
  };
};
