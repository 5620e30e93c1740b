import { elementsOf, type ListedValue } from './elements.ts';
import {
  keysOf,
  type OperationRecord,
  type OperationResult,
  TOMBSTONE,
  writtenBy,
} from './operation.ts';

/** Returns the result of a read that found siblings, or the members of a set or sequence. */
export const listResult = (
  elements: readonly string[],
  collection?: 'set' | 'text',
): OperationResult =>
  // The list is not enumerable, so fingerprints, message sizes and JSON see only the released text.
  Object.defineProperties(
    { kind: 'value', value: elements.length === 0 ? null : elements.join(',') } as const,
    { elements: { value: elements }, collection: { value: collection } },
  );

/** Returns the siblings or members that a request returned for its first key. A deleted sibling is `TOMBSTONE`. */
export const returnedElements = (
  { operation, result }: Pick<OperationRecord, 'operation' | 'result'>,
  history: readonly Pick<OperationRecord, 'operation'>[],
): readonly string[] => {
  if (result?.kind !== 'value' && result?.kind !== 'values') return [];
  const found: ListedValue = result.kind === 'value' ? result : { value: result.values[0] ?? null };
  if (found.elements || !found.value?.includes(',')) return elementsOf(found);
  const key = keysOf(operation)[0];
  const written = history
    .flatMap((each) => writtenBy(each.operation))
    .flatMap((write) => (key === undefined || write.key === key ? write.value : []));
  return elementsOf(found, new Set([TOMBSTONE, ...written]));
};

/** Whether a reply lists an element. Text such as `a,b` can have several readings, of which one is enough. */
export const returnsElement = (
  { result }: Pick<OperationRecord, 'result'>,
  element: string,
): boolean =>
  result?.kind === 'value' &&
  (result.elements?.includes(element) ?? `,${result.value ?? ''},`.includes(`,${element},`));
