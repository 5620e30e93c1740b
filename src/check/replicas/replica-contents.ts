import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';

/** Returns a server's replicated data without tombstones, which replicas discard at different times. */
export const replicaContents = (
  { describeNode, replicaContent }: Pick<Protocol, 'describeNode' | 'replicaContent'>,
  state: NodeState,
): unknown => {
  const replica =
    replicaContent === undefined ? describeNode(state).replica : replicaContent(state);
  return Array.isArray(replica)
    ? replica.filter((entry: unknown) => !Array.isArray(entry) || entry[1] !== null)
    : replica;
};
