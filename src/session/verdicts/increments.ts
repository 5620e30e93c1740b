import { historyOperationOf } from '../../check/run/run-history.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { HistoryCheckRequest, OperationWithEvents, RunId } from './messages.ts';

/** Computes incremental updates of one run's operations for the worker. */
export class OperationUpdateTracker {
  readonly #run: RunId;
  #told: OperationRecord[] = [];

  constructor(run: RunId) {
    this.#run = run;
  }

  /**
   * Returns the changes since the last call, or null. Records are immutable, so they are compared
   * by identity.
   */
  next(
    operations: readonly OperationRecord[],
  ): Extract<HistoryCheckRequest, { kind: 'learn' }> | null {
    const changes: { readonly place: number; readonly operation: OperationWithEvents }[] = [];
    for (const [place, record] of operations.entries()) {
      if (record !== this.#told[place]) changes.push({ place, operation: toTell(record) });
    }
    if (changes.length === 0 && operations.length === this.#told.length) return null;
    this.#told = [...operations];
    return { kind: 'learn', run: this.#run, length: operations.length, changes };
  }
}

const toTell = (record: OperationRecord): OperationWithEvents => {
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
