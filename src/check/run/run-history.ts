import { isCustomOperation, parseSignature } from '../../sim/clients/custom-operation.ts';
import { isRead, type OperationRecord } from '../../sim/clients/operation.ts';
import { type HistoryOperation, readOfAll, stillOpen } from '../history.ts';

type RunOperation = OperationRecord['operation'];

/**
 * Converts an operation for the checkers. An unsupported kind becomes `other`, which leaves its key
 * unchecked.
 */
const historyOperation = (
  operation: RunOperation,
  tellsBelief = false,
): HistoryOperation['operation'] | null => {
  if (isCustomOperation(operation)) {
    const key = 'key' in operation ? operation.key : 'the service';
    return { kind: 'other', key, asked: parseSignature(operation.kind).name };
  }
  const { kind } = operation;
  if (tellsBelief && kind === 'get')
    return { kind: 'other', key: operation.key, asked: 'a belief' };
  switch (kind) {
    case 'put':
    case 'get':
    case 'cas':
    case 'append':
    case 'add':
    case 'insert':
    case 'insertAt':
    case 'deleteAt':
    case 'delete':
      return operation;
    case 'remove':
    case 'sample':
      return { kind: 'other', key: operation.key, asked: kind };
    case 'getAll':
      return readOfAll(operation.keys);
    case 'propose':
      return { kind: 'other', key: 'the decision', asked: kind };
    case 'administer':
      return { kind: 'other', key: 'the cluster', asked: kind };
    case 'transaction': {
      const last = operation.writes.at(-1);
      const hasOneKey = last !== undefined && operation.writes.every(({ key }) => key === last.key);
      return hasOneKey ? { kind: 'put', ...last } : null;
    }
  }
};

/** Returns an operation's writes, one for each key. */
export const writesOf = (operation: RunOperation): readonly HistoryOperation['operation'][] => {
  if (isRead(operation.kind) || operation.kind === 'administer') return [];
  if ('writes' in operation) return operation.writes.map((write) => ({ kind: 'put', ...write }));
  const write = historyOperation(operation);
  return write === null ? [] : [write];
};

/** The reason why no criterion applies to a history with transactions. */
export const NO_SINGLE_KEY = 'the history contains multi-key transactions';

/**
 * Converts an operation for the checkers, or returns null for a multi-key transaction. A pending operation has
 * an unknown outcome.
 */
export const historyOperationOf = (record: OperationRecord): HistoryOperation | null => {
  const { id, client, invokedAtMicros, completedAtMicros, outcome, result } = record;
  const operation = historyOperation(record.operation, record.tellsBelief);
  return operation === null
    ? null
    : {
        id,
        client,
        operation,
        invokedAtMicros,
        completedAtMicros,
        outcome: outcome === 'open' ? 'unknown' : outcome,
        result,
        replica: record.answeredBy,
      };
};

/** Returns whether an operation is about data. Membership changes and leadership transfers are not. */
export const isDataOperation = ({ operation }: HistoryOperation): boolean =>
  operation.kind !== 'other' || operation.asked !== 'administer';

/** Returns the reads and writes of the first `eventCount` events, or null if there is a multi-key transaction. */
export const clientHistoryOf = (
  operations: readonly OperationRecord[],
  eventCount: number,
): readonly HistoryOperation[] | null => {
  const history: HistoryOperation[] = [];
  for (const record of operations) {
    if (record.invokedByEvent >= eventCount) continue;
    const operation = historyOperationAfter(record, eventCount);
    if (operation === null) return null;
    if (isDataOperation(operation)) history.push(operation);
  }
  return history;
};

/** Returns an operation as it stood after `eventCount` events. It must have been invoked by then. */
export const historyOperationAfter = (
  record: OperationRecord,
  eventCount: number,
): HistoryOperation | null => {
  const operation = historyOperationOf(record);
  const isHeard = record.completedByEvent !== null && record.completedByEvent < eventCount;
  return operation === null || isHeard ? operation : stillOpen(operation);
};
