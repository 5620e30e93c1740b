import type { OperationOutcome } from '../../sim/clients/operation.ts';
import { listResult } from '../../sim/clients/returned-elements.ts';

/** Returns the outcome of a read that found siblings, or the members of a set or sequence. */
export const foundAll = (
  elements: readonly string[],
  collection?: 'set' | 'text',
): OperationOutcome => ({
  kind: 'ok',
  result: listResult(elements, collection),
});
