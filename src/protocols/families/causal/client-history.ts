import {
  type EventRecord,
  effectsByKind,
  keysOf,
  type NodeId,
  type Operation,
  type OperationId,
  type OperationResult,
  operationIdOf,
} from '../../../kit/internal.ts';

/** A write and its direct causal predecessors, as clients observed them. */
export interface ClientWrite {
  readonly id: OperationId;
  readonly client: NodeId;
  readonly key: string;
  readonly value: string;
  /** The client's previous acknowledged write, and the writes that it has read since. */
  readonly dependencies: readonly ClientWrite[];
  /** The session, and the lengths of its two lists when the write was issued. */
  readonly session: ClientSession;
  readonly after: { readonly written: number; readonly read: number };
}

/** The history of a client since it last started. */
export interface ClientSession {
  readonly written: ClientWrite[];
  readonly read: ClientWrite[];
  /** The latest request, until it succeeds. */
  latest: { readonly id: OperationId; readonly operation: Operation } | null;
}

const valuesOf = (result: OperationResult): readonly (string | null)[] => {
  if (result.kind === 'values') return result.values;
  return result.kind === 'value' ? [result.value] : [];
};

/** Derives causal dependencies from requests and results alone, without the protocol's metadata. */
export class ClientHistory {
  readonly writes = new Map<OperationId, ClientWrite>();
  readonly sessions = new Map<NodeId, ClientSession>();
  readonly #byValue = new Map<string, ClientWrite | undefined>();

  /** Returns the write of a value, unless the value was written to the key more than once. */
  writerOf(key: string, value: string | null | undefined): ClientWrite | undefined {
    return this.#byValue.get(JSON.stringify([key, value]));
  }

  observe({ effects, kind, node }: EventRecord): void {
    if (node === null) return;
    if (kind === 'start') this.sessions.delete(node);
    const { ends, invocations } = effectsByKind(effects);
    for (const { result } of ends) if (result !== null) this.#complete(node, result);
    for (const { operation, request } of invocations)
      this.#invoke(node, operationIdOf(request), operation);
  }

  #invoke(client: NodeId, id: OperationId, operation: Operation): void {
    const session = this.sessions.get(client) ?? { written: [], read: [], latest: null };
    this.sessions.set(client, session);
    session.latest = { id, operation };
    if (operation.kind !== 'put') return;
    const { key, value } = operation;
    const { read, written } = session;
    const dependencies = [
      ...new Set([...written.slice(-1), ...read.slice(written.at(-1)?.after.read)]),
    ];
    const after = { written: written.length, read: read.length };
    const write = { id, client, key, value, dependencies, session, after };
    const name = JSON.stringify([key, value]);
    this.writes.set(id, write);
    this.#byValue.set(name, this.#byValue.has(name) ? undefined : write);
  }

  #complete(client: NodeId, result: OperationResult): void {
    const session = this.sessions.get(client);
    if (!session?.latest) return;
    const own = this.writes.get(session.latest.id);
    if (own !== undefined) session.written.push(own);
    const keys = keysOf(session.latest.operation);
    session.latest = null;
    for (const [index, value] of valuesOf(result).entries()) {
      const write = this.writerOf(keys[index] ?? '', value);
      if (write !== undefined) session.read.push(write);
    }
  }
}
