import type { OperationKind, OperationRecord } from '../../sim/clients/operation.ts';

const ASSIGNMENTS: readonly OperationKind[] = ['put', 'delete', 'cas'];
const PARTIAL_UPDATES: readonly OperationKind[] = [
  'add',
  'insert',
  'remove',
  'insertAt',
  'deleteAt',
];

/** Whether a request replaces the whole value of a key. */
export const replacesWholeValue = ({ operation }: OperationRecord): boolean =>
  ASSIGNMENTS.includes(operation.kind);

/** Whether a request edits a counter, set or text, and so can be merged with others. */
export const isPartialUpdate = ({ operation }: OperationRecord): boolean =>
  PARTIAL_UPDATES.includes(operation.kind);

/** Whether a request changes one stored key. */
export const updatesOneKey = (request: OperationRecord): boolean =>
  replacesWholeValue(request) || isPartialUpdate(request) || request.operation.kind === 'append';
