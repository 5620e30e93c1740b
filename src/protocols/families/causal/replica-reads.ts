import {
  type Micros,
  type NodeId,
  type RequestId,
  withEntry,
  withoutEntry,
} from '../../../kit/internal.ts';

/** A read that any of several replicas may serve. The first of them was asked last. */
export interface ReplicaRead<Token> {
  readonly request: RequestId;
  readonly key: string;
  readonly token: Token;
  readonly replicas: readonly NodeId[];
}

interface ReadNode<Token> {
  readonly state: { reads: ReadonlyMap<NodeId, ReplicaRead<Token>> };
  readonly parameters: { readonly resend: Micros };
  setTimer(timer: 'readDue', after: Micros): void;
  cancelTimer(timer: 'readDue'): void;
}

/** Builds the handlers that try each replica in turn for a client's latest read. */
export const replicaReads = <Token, Node extends ReadNode<Token>>(
  ask: (node: Node, replica: NodeId, read: ReplicaRead<Token>) => void,
) => {
  const attempt = (node: Node, read: ReplicaRead<Token>, first: number): void => {
    const replicas = [...read.replicas.slice(first), ...read.replicas.slice(0, first)];
    node.state.reads = withEntry(node.state.reads, read.request.client, { ...read, replicas });
    if (replicas[0] !== undefined) ask(node, replicas[0], read);
  };
  return {
    /** Starts a read at the given replica, or at the first if it is not listed. */
    start(node: Node, read: ReplicaRead<Token>, preferred: NodeId): void {
      const { reads } = node.state;
      if (read.request.sequence <= (reads.get(read.request.client)?.request.sequence ?? 0)) return;
      attempt(node, read, Math.max(0, read.replicas.indexOf(preferred)));
      if (reads.size === 0 && node.state.reads.size > 0)
        node.setTimer('readDue', node.parameters.resend);
    },
    /** Handles `readDue`. */
    retry(node: Node): void {
      for (const read of node.state.reads.values()) attempt(node, read, 1);
      if (node.state.reads.size > 0) node.setTimer('readDue', node.parameters.resend);
    },
    /** Removes and returns the read that a replica has answered, or null if it is no longer pending. */
    finish(node: Node, { client, sequence }: RequestId): ReplicaRead<Token> | null {
      const read = node.state.reads.get(client);
      if (read?.request.sequence !== sequence) return null;
      node.state.reads = withoutEntry(node.state.reads, client);
      if (node.state.reads.size === 0) node.cancelTimer('readDue');
      return read;
    },
  };
};
