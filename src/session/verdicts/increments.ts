import { historyOperationOf } from '../../check/run/run-history.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { JudgedOperation, JudgeRequest, RunNumber } from './messages.ts';

/** Computes incremental updates of one run's operations for the worker. */
export class Increments {
  readonly #run: RunNumber;
  #told: OperationRecord[] = [];

  constructor(run: RunNumber) {
    this.#run = run;
  }

  /**
   * Returns the changes since the last call, or null. Records are immutable, so they are compared
   * by identity.
   */
  next(operations: readonly OperationRecord[]): Extract<JudgeRequest, { kind: 'learn' }> | null {
    const changes: { readonly place: number; readonly operation: JudgedOperation }[] = [];
    for (const [place, record] of operations.entries()) {
      if (record !== this.#told[place]) changes.push({ place, operation: toTell(record) });
    }
    if (changes.length === 0 && operations.length === this.#told.length) return null;
    this.#told = [...operations];
    return { kind: 'learn', run: this.#run, length: operations.length, changes };
  }
}

const toTell = (record: OperationRecord): JudgedOperation => {
  const { invokedAtMicros, completedAtMicros, invokedByEvent, completedByEvent } = record;
  return {
    id: record.id,
    operation: historyOperationOf(record),
    invokedAtMicros,
    completedAtMicros,
    invokedByEvent,
    completedByEvent,
  };
};
