import type { OperationRecord } from '../../sim/clients/operation.ts';
import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { NoteEffect } from '../../sim/machine/effect.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { storedCopiesOf } from '../cluster/copies.ts';

/**
 * Finds the order in which requests take effect: at a quorum's commit, or else at the server's reply. The replies can
 * reach the clients in a different order.
 */
export class RequestEffectTracker {
  readonly #protocol: Protocol;
  /** The requests with neither a commit nor a received reply. The value is true if the client has given up. */
  readonly #undecided = new Map<OperationId, boolean>();
  readonly #commits = new Map<OperationId, number>();
  readonly #replies = new Map<OperationId, number>();

  constructor(protocol: Protocol) {
    this.#protocol = protocol;
  }

  /** Starts tracking a request. */
  follow(id: OperationId): void {
    this.#undecided.set(id, false);
  }

  /** Reads the run's next event. */
  take(record: EventRecord, notes: readonly NoteEffect[], hasQuorum: boolean): void {
    if (this.#undecided.size === 0) return;
    if (notes.some(({ outcome }) => outcome === 'committed')) this.#takeCommit(record, hasQuorum);
    for (const effect of record.effects) {
      if (effect.kind !== 'reply' && effect.kind !== 'complete') continue;
      const id = operationIdOf(effect.request);
      if (
        !this.#undecided.has(id) ||
        (effect.kind === 'reply' && effect.outcome.kind === 'redirect')
      )
        continue;
      if (effect.kind === 'reply') this.#takeReply(id, record.index);
      else if (effect.outcome === 'unknown') this.#undecided.set(id, true);
      else this.#undecided.delete(id);
    }
  }

  #takeReply(id: OperationId, event: number): void {
    if (this.#undecided.get(id)) this.#decide(id, event);
    else this.#replies.set(id, event);
  }

  #takeCommit({ after, index }: EventRecord, hasQuorum: boolean): void {
    const copies = after ? storedCopiesOf(this.#protocol, after).copies : [];
    for (const [offset, { request, state }] of copies.entries()) {
      if (state !== 'applied' || !request || !this.#undecided.has(request)) continue;
      // A commit without a quorum counts only if the client has given up. It can still be lost, and a waiting client
      // would then send the request again.
      if (hasQuorum || this.#undecided.get(request))
        this.#decide(request, index + (offset + 1) / (copies.length + 1));
    }
  }

  #decide(id: OperationId, position: number): void {
    this.#commits.set(id, position);
    this.#undecided.delete(id);
  }

  /**
   * Returns the position among the first `eventCount` events at which a request took effect. A fractional part orders
   * the entries of one commit. A request that was given up without a result gets the event at which its client gave up,
   * and one that is still waiting comes last.
   */
  positionOf({ completedByEvent, id }: OperationRecord, eventCount: number): number {
    const commit = this.#commits.get(id) ?? eventCount;
    if (commit < eventCount) return commit;
    return completedByEvent === null ? eventCount : (this.#replies.get(id) ?? completedByEvent);
  }
}
