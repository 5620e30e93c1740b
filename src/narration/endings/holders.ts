import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { ClusterView, Fate } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { copiesWrittenByRequest, isCopyFromRequest, storedCopiesOf } from '../cluster/copies.ts';
import { isLocalQuery } from '../text/operations.ts';

/**
 * Returns the servers that store a request's data, leaving out those that have only a record of it, such as a
 * coordinator. Those are kept if the write is done and no other server has it.
 */
export const selectDataHolders = (
  protocol: Protocol,
  request: OperationRecord,
  { effect, holders }: Fate,
  { world }: ClusterView,
): Fate['holders'] => {
  const copies = isLocalQuery(request.operation)
    ? []
    : copiesWrittenByRequest(protocol, request.operation);
  if (holders === null || copies.length === 0) return holders;
  const withData = holders.filter((id) => {
    const { copies: stored, ownsKey } = storedCopiesOf(protocol, world.node(id).state);
    return (
      copies.some(({ key }) => key === undefined || (ownsKey?.(key) ?? true)) ||
      stored.some((copy) => isCopyFromRequest({ copies, request }, copy))
    );
  });
  return withData.length === 0 && effect === 'done' ? holders : withData;
};
