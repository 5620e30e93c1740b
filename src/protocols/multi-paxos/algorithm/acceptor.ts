import type { EventOf } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { grantLease, isBoundByLease } from './lease.ts';
import { learnUpTo, withCheckpoint } from './replica.ts';
import { type MultiPaxos, type Node, type State, slotOutOf, type View } from './server.ts';
import type { Pvalue } from './slots.ts';

type WithBallot = EventOf<MultiPaxos, 'prepare' | 'accept' | 'ping' | 'preempted'>;

/** Whether a message's ballot is below the promised one. */
export const hasLowerBallot = (node: View, { message }: WithBallot): boolean =>
  message.ballot < node.readonlyState.ballot;

/** Whether a message's ballot is above the promised one. */
export const hasHigherBallot = (node: View, { message }: WithBallot): boolean =>
  message.ballot > node.readonlyState.ballot;

/** Tells a proposer that a higher ballot has been promised. */
export const rejectBallot = (node: Node, { from, message: { ballot } }: WithBallot): void => {
  const promised = node.state.ballot;
  node.send(from, { type: 'preempted', ballot: promised });
  note(node, 'reject-ballot', { from, ballot, promised });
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

const promisedFor = (node: View, slot: number): number =>
  node.ruleEnabled('multi-paxos/one-ballot-for-all-slots')
    ? node.readonlyState.ballot
    : (node.readonlyState.accepted.get(slot)?.ballot ?? 0);

/** Whether no promise rules out a proposal. Only a broken rule admits a lower ballot. */
export const mayAccept = (node: View, { message }: EventOf<MultiPaxos, 'accept'>): boolean =>
  message.ballot >= promisedFor(node, message.slot);

/** Reports an acceptance, with the promise as it was before. */
export const noteAccept = (node: Node, { from, message }: EventOf<MultiPaxos, 'accept'>): void => {
  const { ballot, command, slot } = message;
  note(node, 'accept', { ballot, slot, command, from, promised: promisedFor(node, slot) });
};

/** Phase 2 (b). */
export const accept = (node: Node, { from, message }: EventOf<MultiPaxos, 'accept'>): void => {
  const { ballot, command, decidedUpTo, slot } = message;
  const { state } = node;
  const isRetransmission = state.accepted.get(slot)?.ballot === ballot;
  if (slot >= slotOutOf(state) && !isRetransmission)
    state.accepted = withAccepted(state, { ballot, slot, command });
  node.send(from, { type: 'accepted', ballot, slot });
  if (!state.auxiliaries.includes(node.id)) learnUpTo(node, ballot, decidedUpTo);
};

/** Handles a heartbeat: renews the lease, learns decisions and requests missing ones. */
export const answerPing = (node: Node, { from, message }: EventOf<MultiPaxos, 'ping'>): void => {
  const { ballot, decidedUpTo, sentAt } = message;
  // A leader elected by an old configuration can appear while another leader's lease is still valid.
  if (node.parameters.reads === 'lease' && !isBoundByLease(node, from)) {
    grantLease(node, from);
    node.send(from, { type: 'pong', ballot, sentAt });
  }
  learnUpTo(node, ballot, decidedUpTo);
  const slotOut = slotOutOf(node.state);
  if (slotOut > decidedUpTo) return;
  note(node, 'request-catch-up', { slotOut, decidedUpTo });
  node.send(from, { type: 'catchUp', fromSlot: slotOut });
};
