import {
  type EventOf,
  execute,
  including,
  isRead,
  type KeyValueOperation,
  type NodeId,
  type RequestId,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { isQuorum } from './quorums.ts';
import { type MultiPaxos, type Node, openConfigurations, type State, slotOutOf } from './server.ts';

/** Whether an unexpired lease may belong to a server other than `from`. */
export const isLeasedToOther = ({ state }: Node, from: NodeId): boolean =>
  state.lease !== null && state.lease.to !== from;

/** Grants a lease, which blocks other candidates until it expires on the local clock. */
export const grantLease = (node: Node, to: NodeId): void => {
  if (node.state.lease?.to !== to) node.state.lease = { to };
  node.setTimer('leaseEnds', node.parameters.lease);
};

/** Whether these servers can block an election in every configuration that governs an open slot. */
const isLeaseQuorum = (state: Readonly<State>, grantors: readonly NodeId[]): boolean =>
  openConfigurations(state).every((acceptors) => isQuorum(2, grantors, acceptors, state.quorums));

/**
 * Counts a lease grant. The lease runs from the time of the request, so it ends first at the
 * leader.
 */
export const onPong = (node: Node, { from, message }: EventOf<MultiPaxos, 'pong'>): void => {
  const { ballot, leaseRound } = node.state;
  if (message.ballot !== ballot || message.sentAt !== leaseRound.sentAt) return;
  const { now, parameters, state } = node;
  state.leaseRound = { ...leaseRound, grantedBy: including(leaseRound.grantedBy, from) };
  const { grantedBy } = state.leaseRound;
  if (!isLeaseQuorum(state, grantedBy)) return;
  state.leaseGrantors = grantedBy;
  state.leaseUntil = node.ruleEnabled('multi-paxos/shorter-lease')
    ? message.sentAt + parameters.leaderLease
    : now + parameters.lease;
};

/** Serves a read locally if the lease is valid and recovery is complete. Returns whether it did. */
export const tryLeaseRead = (
  node: Node,
  operation: KeyValueOperation,
  request: RequestId,
): boolean => {
  const { leaseUntil, machine, reportedUpTo } = node.state;
  const isCurrent = node.now < leaseUntil && slotOutOf(node.state) > reportedUpTo;
  if (!isRead(operation.kind) || !isCurrent) return false;
  const coversConfiguration = isLeaseQuorum(node.state, node.state.leaseGrantors);
  if (!coversConfiguration) return false;
  // Until a new configuration has promised, it may have chosen commands that this leader has not seen.
  const { promises, quorums } = node.state;
  const hasRecovered = openConfigurations(node.state).every((acceptors) =>
    isQuorum(1, promises, acceptors, quorums),
  );
  if (!hasRecovered) return false;
  node.state.leaseReads += 1;
  node.reply(request, { kind: 'ok', result: execute(machine.store.values, operation).result });
  note(node, 'read-under-lease', request);
  return true;
};
