import {
  type Copy,
  commandEntry,
  commandText,
  defineCopies,
  defineReplica,
  entryCopy,
  indexPlace,
  logData,
  logHoldings,
  operationCopies,
  type ReplicaEntry,
  replicaHoldings,
  snapshotCopy,
  unorderedCopies,
  withUnordered,
} from '../../../kit/internal.ts';
import type { PrePrepare } from '../algorithm/certificates.ts';
import { pbftNode } from '../algorithm/pbft.ts';
import type { Executed } from '../algorithm/replica.ts';
import { phaseAt } from './request-state.ts';

const describeEntry = (entry: Executed | PrePrepare): ReplicaEntry => ({
  isNoOp: entry.request === null,
  ...commandEntry(
    entry.request === null ? 'null' : commandText(entry.request.operation),
    entry.request,
  ),
  epoch: 'order' in entry ? entry.order.of.view : entry.view,
  isColouredByLabel: true,
});

/** Replicas are compared by the request at each sequence number, whatever its view. */
export const replicaData = defineReplica(pbftNode, ({ done, executed, log }) => {
  // A state transfer skips sequence numbers.
  const gap = done.findLastIndex(
    ({ number }, index) => done.length - index !== executed - number + 1,
  );
  const compactedLength = executed - (done.length - 1 - gap);
  return logData({
    axis: 'sequence number',
    length: Math.max(executed, ...log.keys()),
    committedLength: executed,
    compactedLength,
    entryAt: (number) =>
      number > executed
        ? log.get(number)
        : number > compactedLength
          ? done.at(number - executed - 1)
          : undefined,
    describe: describeEntry,
  });
});

const orderCopy = (entry: PrePrepare): Copy =>
  entryCopy(describeEntry(entry), indexPlace(entry.order.of.number), 'held');

/** A request is filled once it is committed here. PREPARE and COMMIT carry only its digest. */
export const copyPresentation = defineCopies(pbftNode, {
  held: (replica, state) => {
    const holdings = replicaHoldings(replicaData(state));
    const ordered = logHoldings({
      length: holdings.logs?.[0]?.length ?? 0,
      holes: holdings.logs?.[0]?.holes ?? 0,
      copyAt: (number) => {
        const copy = holdings.logs?.[0]?.copyAt(number);
        if (copy?.state !== 'held') return copy;
        const phase = phaseAt(replica, number);
        return { ...copy, note: phase, state: phase === 'committed' ? 'applied' : 'held' };
      },
    });
    const waiting = unorderedCopies('not ordered', replica.waiting).filter(({ request }) =>
      ordered.copies.every((copy) => copy.request !== request),
    );
    return withUnordered(ordered, waiting);
  },
  carried: (message) => {
    switch (message.type) {
      case 'relay':
        return operationCopies(message.request);
      case 'prePrepare':
        return orderCopy(message);
      case 'viewChange':
        return message.vote.of.prepared.map(orderCopy);
      case 'newView':
        return message.orders.map(orderCopy);
      case 'state':
        return [
          ...(message.store && message.stable.number > 0
            ? [snapshotCopy(indexPlace(message.stable.number))]
            : []),
          ...message.executed.map((each) =>
            entryCopy(describeEntry(each), indexPlace(each.number), 'applied'),
          ),
        ];
      default:
        return null;
    }
  },
});
