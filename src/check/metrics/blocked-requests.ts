import type { OperationRecord } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';

/** A client that has had no reply for this long is reported as waiting. */
export const LONG_WAIT_MICROS = milliseconds(300);

/** Whether a request has timed out, or has waited long by `nowMicros`. */
export const isBlocked = (
  { invokedAtMicros, outcome }: OperationRecord,
  nowMicros: number,
): boolean =>
  outcome === 'unknown' || (outcome === 'open' && nowMicros - invokedAtMicros >= LONG_WAIT_MICROS);

/** Returns each client's latest blocked request, latest first. */
export const blockedRequests = ({
  eventCount,
  nowMicros,
  operations,
}: Pick<Run, 'eventCount' | 'nowMicros' | 'operations'>): readonly OperationRecord[] => {
  const blocked = operationsAfter(operations, eventCount).filter((each) =>
    isBlocked(each, nowMicros),
  );
  return [...new Map(blocked.map((each) => [each.client, each])).values()].sort(
    (one, other) => other.invokedByEvent - one.invokedByEvent,
  );
};
