import type { OperationRecord } from '../../sim/clients/operation.ts';
import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** The messages and disk writes that one client operation took. */
export interface OperationCost {
  readonly id: OperationId;
  /** All messages sent for it so far, including the request and the reply. */
  readonly messages: number;
  /** The messages between servers, which are the cost of replication. */
  readonly betweenServers: number;
  /**
   * The number of messages on the causal chain from the invocation to the reply. The request and
   * the reply always count, even if a timer set earlier caused the reply. Null if no reply arrived.
   */
  readonly messageDelays: number | null;
  /** The number of disk writes that servers made for it. */
  readonly diskWrites: number;
}

const MIN_LINKS_TO_FORGET = 4_096;

const wasAnswered = ({ completedByEvent, answeredBy }: OperationRecord): boolean =>
  completedByEvent !== null && answeredBy !== null;

const countOne = (counts: Map<OperationId, number>, id: OperationId): void => {
  counts.set(id, (counts.get(id) ?? 0) + 1);
};

/**
 * Counts messages and message delays per operation by following each event's cause. Counts are
 * incomplete for operations that began before the first event observed.
 */
export class OperationCostLog {
  readonly #messages = new Map<OperationId, number>();
  readonly #withClients = new Map<OperationId, number>();
  readonly #diskWrites = new Map<OperationId, number>();
  /** The invocation event of each pending operation. */
  readonly #begunBy = new Map<OperationId, number>();
  readonly #delays = new Map<OperationId, number>();
  /** For each event from `#from` on: twice the index of its cause, plus 1 if it is a delivery. */
  #links: number[] = [];
  #from = 0;
  #mostLinks = MIN_LINKS_TO_FORGET;

  observe({ index, cause, kind, effects, node, operation: served, sent }: EventRecord): void {
    if (this.#links.length === 0) this.#from = index;
    this.#links.push(2 * cause + (kind === 'deliver' ? 1 : 0));
    for (const effect of effects) {
      if (effect.kind === 'invoke') this.#begunBy.set(operationIdOf(effect.request), index);
      else if (effect.kind === 'complete') {
        const id = operationIdOf(effect.request);
        const begunBy = this.#begunBy.get(id);
        this.#begunBy.delete(id);
        if (begunBy !== undefined && effect.answeredBy !== null) {
          this.#delays.set(id, this.#delaysBetween(begunBy, index));
        }
      } else if (effect.kind === 'persist' && served !== null && !served.startsWith(`${node}#`)) {
        countOne(this.#diskWrites, served);
      }
    }
    if (this.#links.length > this.#mostLinks) this.#forget();
    for (const { operation, message } of sent) {
      if (operation === null) continue;
      countOne(this.#messages, operation);
      if (message.type === 'request' || message.type === 'reply') {
        countOne(this.#withClients, operation);
      }
    }
  }

  /** Returns the costs so far of the given operations, in the same order. */
  costs(operations: readonly OperationRecord[]): readonly OperationCost[] {
    return operations.map((operation) => {
      const messages = this.#messages.get(operation.id) ?? 0;
      return {
        id: operation.id,
        messages,
        betweenServers: messages - (this.#withClients.get(operation.id) ?? 0),
        messageDelays: wasAnswered(operation) ? (this.#delays.get(operation.id) ?? null) : null,
        diskWrites: this.#diskWrites.get(operation.id) ?? 0,
      };
    });
  }

  #delaysBetween(begunBy: number, completedBy: number): number {
    let delays = 0;
    for (let event = completedBy; event > begunBy; ) {
      const link = this.#links[event - this.#from];
      if (link === undefined) break;
      if (link % 2 !== 0) delays += 1;
      event = Math.floor(link / 2);
    }
    return Math.max(2, delays);
  }

  /** Discards events before the oldest pending operation, which no causal chain needs. */
  #forget(): void {
    const needed = Math.min(...this.#begunBy.values(), this.#from + this.#links.length);
    this.#links = this.#links.slice(needed - this.#from);
    this.#from = needed;
    this.#mostLinks = Math.max(MIN_LINKS_TO_FORGET, 2 * this.#links.length);
  }
}

/**
 * Counts messages and message delays per operation. `records` are those of a run from its first
 * event on.
 */
export const operationCosts = (
  records: Iterable<EventRecord>,
  operations: readonly OperationRecord[],
): readonly OperationCost[] => {
  const log = new OperationCostLog();
  for (const record of records) log.observe(record);
  return log.costs(operations);
};
