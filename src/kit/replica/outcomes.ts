import type { OperationOutcome } from '../../sim/clients/operation.ts';

/** The outcome of a successful write. */
export const done: OperationOutcome = { kind: 'ok', result: { kind: 'done' } };

/** Returns the outcome of a successful read; null means that the key is absent. */
export const found = (value: string | null | undefined): OperationOutcome => ({
  kind: 'ok',
  result: { kind: 'value', value: value ?? null },
});

/** Returns the outcome of an operation that has not taken effect and never will. */
export const failed = (reason: string): OperationOutcome => ({ kind: 'fail', reason });
