import type { EventRecord, Micros, NodeId } from '../../../kit/internal.ts';

/** Tracks crashes and restarts: the ground truth against which a failure detector is judged. */
export class CrashLog {
  /** The time of the crash of each node that is down. */
  readonly downSince = new Map<NodeId, Micros>();
  readonly #generations = new Map<NodeId | null, number>();
  readonly #startMicros = new Map<NodeId | null, Micros>();

  observe(record: EventRecord): void {
    const { atMicros, node } = record;
    if (node === null) return;
    if (record.kind === 'start') {
      this.#generations.set(node, record.incarnation);
      this.#startMicros.set(node, atMicros);
      this.downSince.delete(node);
    } else if (record.kind === 'intervention' && record.entry.intervention.kind === 'kill')
      this.downSince.set(node, this.downSince.get(node) ?? atMicros);
  }

  /** Whether the process that began with this many restarts of the node has not crashed. */
  isAlive(node: NodeId, generation: number): boolean {
    return !this.downSince.has(node) && this.#generations.get(node) === generation;
  }

  /** Whether a node has run without a crash since the observer's latest start. */
  isAliveThroughout(node: NodeId, observer: NodeId | null): boolean {
    const startMicros = (id: NodeId | null): Micros => this.#startMicros.get(id) ?? 0;
    return !this.downSince.has(node) && startMicros(node) <= startMicros(observer);
  }
}
