import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { ClusterView, Fate } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { holdingsOf, isCopyOf, requestCopies } from '../cluster/copies.ts';
import { isQuery } from '../text/operations.ts';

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
  const copies = isQuery(request.operation) ? [] : requestCopies(protocol, request.operation);
  if (holders === null || copies.length === 0) return holders;
  const withData = holders.filter((id) => {
    const { copies: stored, ownsKey } = holdingsOf(protocol, world.node(id).state);
    return (
      copies.some(({ key }) => key === undefined || (ownsKey?.(key) ?? true)) ||
      stored.some((copy) => isCopyOf({ copies, request }, copy))
    );
  });
  return withData.length === 0 && effect === 'done' ? holders : withData;
};
