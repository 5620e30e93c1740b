import {
  type EventRecord,
  type NodeId,
  type NodeState,
  none,
  type SharedList,
} from '../../../kit/internal.ts';

/** Returns a server's state with its append-only log, or null for a client. */
export type LogReader<Entry> = (
  state: NodeState | null,
) => { readonly log: SharedList<Entry> } | null;

/** Lets a monitor look up entries by ID in each server's append-only log. */
export class LogIndex<Entry extends { readonly id: string }> {
  /** The servers that have been removed from the cluster. */
  readonly removed = new Set<NodeId>();
  readonly #read: LogReader<Entry>;
  readonly #logs = new Map<NodeId, SharedList<Entry>>();
  readonly #positions = new Map<NodeId, Map<string, number>>();

  constructor(read: LogReader<Entry>) {
    this.#read = read;
  }

  /** Returns the entries that an event appended. A restart forgets those that missed the disk. */
  observe(record: EventRecord): readonly Entry[] {
    const { after, before, node } = record;
    if (record.kind === 'intervention' && record.entry.intervention.kind === 'removeNode')
      this.removed.add(record.entry.intervention.node);
    const log = before === after ? undefined : this.#read(after)?.log;
    if (node === null || log === undefined) return none;
    const known = this.#logs.get(node);
    if (known === log) return none;
    const positions = this.#positions.get(node) ?? new Map<string, number>();
    this.#logs.set(node, log);
    this.#positions.set(node, positions);
    for (const { id } of known?.slice(log.length) ?? none) positions.delete(id);
    const start = known?.length ?? 0;
    const added = log.slice(start);
    for (const [offset, { id }] of added.entries())
      if (!positions.has(id)) positions.set(id, start + offset);
    return added;
  }

  /** Returns the first position of an entry in a server's log, or infinity if it is absent. */
  position(node: NodeId, id: string): number {
    return this.#positions.get(node)?.get(id) ?? Infinity;
  }

  /** Returns an entry of a server's log. */
  find(node: NodeId, id: string): Entry | undefined {
    const position = this.#positions.get(node)?.get(id);
    return position === undefined ? undefined : this.#logs.get(node)?.at(position);
  }

  /** Returns part of a server's log. */
  slice(node: NodeId, start: number, end: number): readonly Entry[] {
    return this.#logs.get(node)?.slice(start, end) ?? none;
  }
}
