import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** Returns the index of the event that requested an event's sends, which may have waited for the disk. */
export const originOf = (event: EventRecord): number =>
  event.kind === 'diskDone' ? event.cause : event.index;

/**
 * Assigns events, in their order, to the columns of a sequence diagram. A column holds the sends that share a key.
 * A node never returns to an earlier column, and a message starts in a later column than its cause.
 */
export class Columns {
  readonly keys: string[] = [];
  readonly #reached = new Map<NodeId, number>();
  readonly #broadcasts = new Map<string, number>();
  /** The column of the last fault, timeout or request. Nothing later is drawn before it. */
  #barrier = 0;

  /** Returns the column of a node's next event, which is at least `least`. */
  advance(node: NodeId, least = 0): number {
    const column = Math.max(least, this.#barrier, this.#reached.get(node) ?? 0);
    this.#reached.set(node, column);
    return column;
  }

  /** Returns the column of an event that no drawn message caused. It may share one from `least` on with other nodes. */
  begin(node: NodeId | null, key: string, least = this.keys.length - 1): number {
    const reached = node === null ? -1 : (this.#reached.get(node) ?? -1);
    const column = this.#find(key, Math.max(least, reached + 1));
    this.#barrier = Math.max(this.#barrier, column);
    if (node !== null) this.#reached.set(node, column);
    return column;
  }

  /** Returns the column of an event's sends with a key. `cause` is the column in which their cause was sent. */
  send(
    event: number,
    node: NodeId,
    key: string,
    cause: number | undefined,
    least?: number,
  ): number {
    const column =
      this.#broadcasts.get(`${event} ${key}`) ??
      (cause === undefined
        ? this.begin(node, key, least)
        : this.advance(node, this.#find(key, this.advance(node, cause + 1))));
    this.#broadcasts.set(`${event} ${key}`, column);
    return column;
  }

  #find(key: string, least: number): number {
    const column = this.keys.indexOf(key, least);
    return column < 0 ? this.keys.push(key) - 1 : column;
  }
}
