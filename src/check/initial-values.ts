import { elementsOf, type ListedValue } from '../sim/clients/elements.ts';
import type { OperationRecord } from '../sim/clients/operation.ts';
import { writesOf } from './run/run-history.ts';

/** Returns what an operation found in the store. */
const valuesSeenBy = ({ operation, result }: OperationRecord): readonly ListedValue[] => {
  if (result?.kind === 'value') return [result];
  if (result?.kind === 'values') return result.values.map((value) => ({ value }));
  if (result?.kind !== 'swapped' || operation.kind !== 'cas') return [];
  return result.swapped ? [{ value: operation.expected }] : [];
};

/**
 * Finds an operation that depends on a value that no client wrote. The consistency criteria assume an
 * empty store, so in a run with an initial state they would take such an operation for a violation.
 */
export const findReadOfInitialValue = (
  operations: readonly OperationRecord[],
): OperationRecord | undefined => {
  const writes = operations.flatMap(({ operation }) => writesOf(operation));
  return operations.find((record) => {
    const { operation, result } = record;
    const keys = 'keys' in operation ? operation.keys : 'key' in operation ? [operation.key] : [];
    const own = writes.filter(({ key }) => keys.includes(key));
    // An edit by position can take apart a list that was written whole.
    const isList = own.some(({ kind }) => kind === 'insertAt' || kind === 'deleteAt');
    const assignments = own.filter((write) => 'value' in write);
    const written = new Set(
      assignments.flatMap(({ value }) => [String(value), ...(isList ? elementsOf({ value }) : [])]),
    );
    const isRefusedCreation =
      operation.kind === 'cas' &&
      operation.expected === null &&
      result?.kind === 'swapped' &&
      !result.swapped;
    return isRefusedCreation
      ? assignments.every((write) => write === operation)
      : valuesSeenBy(record).some((seen) =>
          elementsOf(seen, written).some((each) => !written.has(each)),
        );
  });
};
