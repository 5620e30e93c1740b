/**
 * Finds the lost or late messages that made a request fail or delayed it. Only the request's own messages are
 * considered, and only those before its reply.
 */

import { formatDuration } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { operationIdOf } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import type { MessageFault } from '../model/stop.ts';
import { expectedArrivalMicrosOf, isLostAtRandom } from './message-faults.ts';
import {
  findCulpritMessages,
  findTimeoutCause,
  groupSuspectMessages,
  MAX_SUSPECT_MESSAGES,
  type MessageFaultSearch,
  type TimerFiredEvent,
} from './timeout-cause.ts';
import { describeBlamedMessages } from './whole-reason.ts';

/**
 * A loss counts as having delayed a reply only if the reply took at least this many message delays longer. Merely using
 * a slower quorum costs less than that.
 */
const MIN_SAVED_DELAYS = 2;

/** Whether a request succeeds in an event. */
export const succeedsInEvent = ({ effects }: EventRecord, { id }: OperationRecord): boolean =>
  effects.some(
    (each) =>
      each.kind === 'complete' && each.outcome === 'ok' && operationIdOf(each.request) === id,
  );

const describeConsequence = (
  request: OperationRecord,
  last: EventRecord,
  timeout: TimerFiredEvent | undefined,
): string => {
  const { client, invokedAtMicros, outcome } = request;
  if (outcome === 'ok') return `the reply took ${formatDuration(last.atMicros - invokedAtMicros)}`;
  if (outcome === 'open') return `${client} is still waiting`;
  return timeout ? `${timeout.node} timed out` : 'the request failed';
};

/**
 * Finds the messages whose delivery would have let a request succeed, or succeed sooner. `last` is the event that ends
 * the client's wait.
 */
export function* findMessagesThatDelayedRequest(
  search: MessageFaultSearch,
  lookahead: Lookahead,
  request: OperationRecord,
  last: EventRecord,
): InterruptibleTask<MessageFault | undefined> {
  const { delayMicros, scenario } = lookahead.log;
  const timeout = causalChainOf(last.index, lookahead).find((each) => each.kind === 'timer');
  const isServed = request.outcome === 'ok';
  const untilMicros = last.atMicros - (isServed ? MIN_SAVED_DELAYS * delayMicros : 0);
  const own = search.messageFaults.filter(
    (each) =>
      each.operation === request.id &&
      (isLostAtRandom(each) || !isServed) &&
      (each.diesAtMicros ?? expectedArrivalMicrosOf(scenario, each)) < untilMicros,
  );
  // Reverse the order, so that later messages are ruled out first. The first loss is the one that began the wait.
  const suspects = own.slice(0, MAX_SUSPECT_MESSAGES).toReversed();
  const cures = yield* findCulpritMessages(
    search,
    groupSuspectMessages(suspects),
    untilMicros,
    (records) => records.some((record) => succeedsInEvent(record, request)),
  );
  // If no delivery makes a failed request succeed, settle for one that prevents its timeout, because the next phase may
  // suffer losses of its own.
  const blamed =
    cures.length === 0 && timeout && request.outcome === 'fail'
      ? yield* findTimeoutCause({ ...search, messageFaults: own }, timeout, null)
      : cures;
  // Also blame similar losses. Delivering any one of three lost forwards to the leader would have been enough, but the
  // wait was caused by losing all three.
  const messages = own.filter((each) =>
    blamed.some(
      (other) =>
        other === each ||
        (isLostAtRandom(each) &&
          isLostAtRandom(other) &&
          each.to === other.to &&
          each.message.type === other.message.type),
    ),
  );
  if (messages.length === 0) return undefined;
  return {
    messages,
    stepEvent: last.index,
    recollection: `Earlier, ${describeBlamedMessages(lookahead, messages, search.messageFaults, last)}, so ${describeConsequence(request, last, timeout)}.`,
  };
}
