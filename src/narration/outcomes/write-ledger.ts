import { commandText } from '../../kit/presentation/words.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { ClientEffect } from '../../sim/machine/effect.ts';
import type { ClientWriteStatus } from '../model/evidence.ts';

/** Records what the clients know of their writes. */
export class ClientWriteStatusLog {
  readonly #statuses = new Map<OperationId, ClientWriteStatus>();
  /**
   * The operation that made each write, keyed by its text, such as `x=7`. The value is null if several operations made
   * the same write.
   */
  readonly #writers = new Map<string, OperationId | null>();

  /** Adds the start or the end of an operation. */
  take(effect: ClientEffect): void {
    const id = operationIdOf(effect.request);
    if (effect.kind === 'complete')
      this.#statuses.set(id, effect.outcome === 'ok' ? 'acknowledged' : 'unacknowledged');
    else if (!isRead(effect.operation.kind)) {
      const text = commandText(effect.operation);
      this.#statuses.set(id, 'waiting');
      this.#writers.set(text, this.#writers.has(text) ? null : id);
    }
  }

  /** Returns the operation that made a write such as `x=7`. Returns null unless exactly one did. */
  writerOf(text: string): OperationId | null {
    return this.#writers.get(text) ?? null;
  }

  statusOf(id: OperationId | null): ClientWriteStatus {
    return (id !== null && this.#statuses.get(id)) || 'unknown';
  }
}
