import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { copiesWrittenByRequest, isCopyFromRequest, storedCopiesOf } from '../cluster/copies.ts';
import type { RequestResult } from '../model/result.ts';

/** Returns the time from a write or broadcast until the last of its running holders has it, or null if `records` do not show that. */
export const propagationMicrosOf = (
  protocol: Protocol,
  request: OperationRecord,
  result: RequestResult,
  records: readonly EventRecord[],
): Micros | null => {
  const copies = copiesWrittenByRequest(protocol, request.operation);
  const isHeldIn = (state: NodeState): boolean =>
    storedCopiesOf(protocol, state).copies.some(
      (copy) => copy.state === 'applied' && isCopyFromRequest({ copies, request }, copy),
    );
  const times = (result.holders?.running ?? []).map(
    (id) =>
      records.find(
        ({ after, before, node }) =>
          node === id &&
          before &&
          after &&
          before !== after &&
          isHeldIn(after) &&
          !isHeldIn(before),
      )?.atMicros ?? Number.POSITIVE_INFINITY,
  );
  const lastMicros = Math.max(...times);
  return times.length > 1 && Number.isFinite(lastMicros)
    ? lastMicros - request.invokedAtMicros
    : null;
};
