import type { HistoryOperation, KeyOperation, KeyOperationResult } from './history.ts';

const REGISTER_OPERATIONS: readonly KeyOperation['kind'][] = ['get', 'put', 'delete', 'cas'];

/**
 * Returns an equivalent history whose objects start empty, or null if there is none. In registers the initial
 * value and the empty value change places; from a counter's reads the initial value is subtracted.
 */
export const withEmptyStart = (
  history: readonly HistoryOperation[],
  initial: string,
): readonly HistoryOperation[] | null => {
  const kinds = history.map(({ operation }) => operation.kind);
  const isCounter =
    kinds.includes('add') && kinds.every((kind) => kind === 'add' || kind === 'get');
  if (
    isCounter
      ? !Number.isFinite(Number(initial))
      : !kinds.every((kind) => REGISTER_OPERATIONS.includes(kind))
  )
    return null;
  const swap = (value: string | null): string | null =>
    value === initial ? null : (value ?? initial);
  const operationOf = (operation: KeyOperation): KeyOperation => {
    const { key } = operation;
    if (operation.kind === 'cas')
      return { ...operation, expected: swap(operation.expected), value: swap(operation.value) };
    if (operation.kind !== 'put' && operation.kind !== 'delete') return operation;
    const value = swap(operation.kind === 'put' ? operation.value : null);
    return value === null ? { kind: 'delete', key } : { kind: 'put', key, value };
  };
  const resultOf = (result: KeyOperationResult | null): KeyOperationResult | null => {
    if (result?.kind === 'number') return { ...result, value: result.value - Number(initial) };
    if (result?.kind !== 'value') return result;
    return {
      ...result,
      value: isCounter ? String(Number(result.value) - Number(initial)) : swap(result.value),
    };
  };
  return history.map((record) => ({
    ...record,
    operation: operationOf(record.operation),
    result: resultOf(record.result),
  }));
};

/** Returns whether one of these operations read a register value that nothing writes, as an initial value would explain. */
export const readsUnwrittenValue = (
  history: readonly HistoryOperation[],
  ids: readonly string[],
): boolean =>
  history.every(({ operation }) => REGISTER_OPERATIONS.includes(operation.kind)) &&
  history.some(
    ({ id, operation: { key }, result }) =>
      ids.includes(id) &&
      result?.kind === 'value' &&
      result.value !== null &&
      !history.some(
        ({ operation }) =>
          operation.key === key && 'value' in operation && operation.value === result.value,
      ),
  );
