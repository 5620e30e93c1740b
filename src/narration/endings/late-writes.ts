/** Finds the writes that were still waiting when a partition healed, and the duplicates that retries leave. */

import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import { isRequest } from '../../sim/machine/wire.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { copiesWrittenByRequest, storedCopiesOf } from '../cluster/copies.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { hasTakenEffect, type RequestResult } from '../model/result.ts';

/** A request that succeeds at its first attempt within this many message delays does not count as delayed. */
const USUAL_DELAYS = 8;

/**
 * The writes that took effect only after a heal. For each, `isByRetry` says whether it took a retry to get it
 * acknowledged.
 */
export type WritesDelayedByPartition = ReadonlyMap<OperationId, { readonly isByRetry: boolean }>;

/**
 * Whether a request owes its success to a retry. That a client retried is not enough, since it may retry needlessly
 * while its first attempt is still under way.
 */
const succeedsByRetry = (
  { answeredBy, client, completedByEvent, id, invokedAtMicros }: OperationRecord,
  before: RequestResult | undefined,
  lookahead: Lookahead,
): boolean => {
  const isAttempt = (record: EventRecord): record is EventRecord & { kind: 'deliver' } =>
    record.kind === 'deliver' &&
    record.operation === id &&
    record.message.from === client &&
    isRequest(record.message.message);
  const isRetry = (record: EventRecord): boolean =>
    isAttempt(record) && record.message.sentAtMicros > invokedAtMicros;
  const attempts = [...lookahead.eventsBefore(completedByEvent ?? 0)].filter(isAttempt);
  const isDiscarded = lookahead.log.outcomes.some(
    ({ claim }) =>
      claim?.evidence?.kind === 'discarded' && claim.evidence.writes.some((each) => each.id === id),
  );
  const hasFirstFailed = before?.holders?.running.length
    ? isDiscarded || before.needsRetry
    : attempts.every((each) => each.node !== answeredBy || isRetry(each));
  return (hasFirstFailed ? attempts : causalChainOf(completedByEvent ?? 0, lookahead)).some(
    isRetry,
  );
};

/**
 * Returns the requests that a partition has delayed until the heal at which the lookahead starts. `earlier` are their
 * results before the heal.
 */
export const findWritesDelayedByPartition = (
  lookahead: Lookahead,
  earlier: readonly CaptionClaim[],
): WritesDelayedByPartition => {
  const { fromEvent, log, requests } = lookahead;
  return new Map(
    requests.flatMap((request): readonly [OperationId, { isByRetry: boolean }][] => {
      const { completedAtMicros, completedByEvent, id, invokedAtMicros, invokedByEvent } = request;
      if (invokedByEvent >= fromEvent || (completedByEvent ?? fromEvent) < fromEvent) return [];
      const { result } = earlier.find((each) => each.request?.id === id) ?? {};
      if (request.outcome !== 'ok')
        return result && !hasTakenEffect(result) ? [[id, { isByRetry: false }]] : [];
      const isByRetry = succeedsByRetry(request, result, lookahead);
      const isSlow = (completedAtMicros ?? 0) - invokedAtMicros > USUAL_DELAYS * log.delayMicros;
      return isByRetry || isSlow ? [[id, { isByRetry }]] : [];
    }),
  );
};

/**
 * If a running server has more copies of a write than the clients have requested, returns the kind of place that has
 * them, such as `index` for a log.
 */
export const findDuplicatedWrite = (
  protocol: Protocol,
  { history, requests, running, world }: ClusterView,
  { operation }: OperationRecord,
): 'index' | 'key' | 'slot' | undefined => {
  const [write] = copiesWrittenByRequest(protocol, operation);
  const { length } = (history?.() ?? requests).filter((each) =>
    copiesWrittenByRequest(protocol, each.operation).some(({ id }) => id === write?.id),
  );
  return running
    .map(({ id }) =>
      storedCopiesOf(protocol, world.node(id).state).copies.filter(
        (copy) => copy.id === write?.id && copy.state === 'applied' && !copy.isVariable,
      ),
    )
    .find((copies) => copies.length > length)?.[0]?.place.kind;
};
