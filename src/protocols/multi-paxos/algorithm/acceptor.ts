import type { EventOf, NodeId } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { follow } from './leadership.ts';
import { grantLease, isLeasedToOther } from './lease.ts';
import { learnUpTo, withCheckpoint } from './replica.ts';
import { type MultiPaxos, type Node, type State, slotOutOf } from './server.ts';
import type { Pvalue } from './slots.ts';

/** Tells a proposer that a higher ballot has been promised. */
export const rejectBallot = (node: Node, to: NodeId, ballot: number, phase: 1 | 2 = 2): void => {
  const promised = node.state.ballot;
  node.send(to, { type: 'preempted', ballot: promised });
  note(node, 'reject-ballot', { from: to, ballot, promised, phase });
};

/** Returns the contents of a promise: the accepted and decided pvalues from a slot onwards. */
export const reportFrom = (node: Node, fromSlot: number) => {
  const { accepted, decisions, log } = node.state;
  const isRequested = ({ slot }: Pvalue): boolean =>
    node.ruleEnabled('multi-paxos/prepare-all-open-slots') ? slot >= fromSlot : slot === fromSlot;
  const slotOut = slotOutOf(node.state);
  const open = [...accepted.values()].filter((each) => each.slot >= slotOut && isRequested(each));
  if (!node.ruleEnabled('multi-paxos/tell-what-is-forgotten'))
    return { accepted: open, decided: [] };
  const decided = [...log.slice(fromSlot - 1), ...decisions.values()].filter(isRequested);
  return { accepted: open, decided, ...withCheckpoint(log, fromSlot) };
};

/** Adds an accepted pvalue and drops those of executed slots, whose decisions are in the log. */
export const withAccepted = (state: State, pvalue: Pvalue): State['accepted'] => {
  const slotOut = slotOutOf(state);
  const open = [...state.accepted].filter(([slot]) => slot >= slotOut);
  return new Map(open).set(pvalue.slot, pvalue);
};

/** Phase 2 (b). */
export const onAccept = (node: Node, { from, message }: EventOf<MultiPaxos, 'accept'>): void => {
  const { ballot, command, decidedUpTo, slot } = message;
  const { state } = node;
  const bound = node.ruleEnabled('multi-paxos/one-ballot-for-all-slots')
    ? state.ballot
    : (state.accepted.get(slot)?.ballot ?? 0);
  if (ballot < bound) return rejectBallot(node, from, ballot);
  note(node, 'accept', { ballot, slot, command, from, promised: bound });
  if (ballot >= state.ballot) follow(node, from, ballot);
  const isRetransmission = state.accepted.get(slot)?.ballot === ballot;
  if (slot >= slotOutOf(state) && !isRetransmission)
    state.accepted = withAccepted(state, { ballot, slot, command });
  node.send(from, { type: 'accepted', ballot, slot });
  if (!state.auxiliaries.includes(node.id)) learnUpTo(node, ballot, decidedUpTo);
};

/** Handles a heartbeat: renews the lease, learns decisions and requests missing ones. */
export const onPing = (node: Node, { from, message }: EventOf<MultiPaxos, 'ping'>): void => {
  const { ballot, decidedUpTo, sentAt } = message;
  if (ballot < node.state.ballot) return rejectBallot(node, from, ballot);
  follow(node, from, ballot);
  // A leader elected by an old configuration can appear while another leader's lease is still valid.
  const isLeaseTaken =
    isLeasedToOther(node, from) && node.ruleEnabled('multi-paxos/refuse-under-lease');
  if (node.parameters.reads === 'lease' && !isLeaseTaken) {
    grantLease(node, from);
    node.send(from, { type: 'pong', ballot, sentAt });
  }
  learnUpTo(node, ballot, decidedUpTo);
  const slotOut = slotOutOf(node.state);
  if (slotOut > decidedUpTo) return;
  note(node, 'request-catch-up', { slotOut, decidedUpTo });
  node.send(from, { type: 'catchUp', fromSlot: slotOut });
};
