import {
  type EventOf,
  formatList,
  including,
  inNodeOrder,
  isSameRequest,
  type KeyValueOperation,
  type NodeId,
  withEntry,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { withAccepted } from './acceptor.ts';
import { sendPrepares } from './leadership.ts';
import { grantLease, tryLeaseRead } from './lease.ts';
import { isQuorum } from './quorums.ts';
import { learn, onDecision } from './replica.ts';
import {
  acceptorsAt,
  isPrepared,
  type MultiPaxos,
  type Node,
  type Proposal,
  replicasFor,
  slotOutOf,
} from './server.ts';
import { type Command, hasEffect } from './slots.ts';

/** Becomes the leader and re-proposes the commands reported in phase 1. */
export const becomeLeader = (node: Node): void => {
  const { id, state } = node;
  state.leader = id;
  state.nextSlot = slotOutOf(state);
  node.become('leading');
  proposeNext(node);
  if (state.proposals.size === 0) sendHeartbeat(node);
};

/** Proposes for each undecided slot, in order, until the window is full or nothing is left to propose. */
export const proposeNext = (node: Node): void => {
  const { state } = node;
  for (;;) {
    const slot = state.nextSlot;
    const isOpen = slot >= slotOutOf(state) && !state.decisions.has(slot);
    if (isOpen && !fillSlot(node, slot)) return;
    state.nextSlot = Math.max(state.nextSlot, slot + 1);
  }
};

/**
 * Proposes the slot's reported command, a no-op if it is a hole, or the next client command. If the
 * queue is empty, no-ops advance the log to a pending configuration. Returns false to wait.
 */
const fillSlot = (node: Node, slot: number): boolean => {
  const { state } = node;
  const { alpha } = node.parameters;
  const slotOut = slotOutOf(state);
  if (slot >= slotOut + alpha && node.ruleEnabled('multi-paxos/window-alpha')) {
    note(node, 'window-full', { slot, slotOut, alpha });
    return false;
  }
  if (!isPrepared(state, slot)) return false;
  const reported = state.reported.get(slot);
  if (reported !== undefined) {
    note(node, 'propose-reported', reported);
    propose(node, slot, reported.command);
  } else if (slot <= state.reportedUpTo) {
    if (!node.ruleEnabled('multi-paxos/fill-holes')) return true;
    note(node, 'fill-hole', { slot, reportedUpTo: state.reportedUpTo });
    propose(node, slot, null);
  } else {
    const effectiveSlot = state.machine.configurations.at(-1)?.fromSlot ?? 1;
    if (state.waiting.length === 0 && slot >= effectiveSlot) return false;
    const [command = null, ...waiting] = state.waiting;
    state.waiting = waiting;
    note(node, 'propose', { slot, command });
    propose(node, slot, command);
  }
  return true;
};

/** Phase 2 (a). */
const propose = (node: Node, slot: number, command: Command): void => {
  const { id, state } = node;
  const acceptors = acceptorsAt(state, slot);
  const pvalue = { ballot: state.ballot, slot, command };
  const acceptedBy = acceptors.filter((each) => each === id);
  state.nextSlot = slot + 1;
  state.proposals = withEntry(state.proposals, slot, { pvalue, acceptors, acceptedBy });
  if (acceptedBy.length > 0) state.accepted = withAccepted(state, pvalue);
  const isHelpNeeded = acceptors.some((each) => state.unresponsive.includes(each));
  const recipients = acceptors.filter((each) => isHelpNeeded || !state.auxiliaries.includes(each));
  node.sendAll(recipients, { type: 'accept', ...pvalue, decidedUpTo: slotOutOf(state) - 1 });
  decideIfAccepted(node, slot);
};

/** A previous leader's decision can close an open proposal, which frees room in the window. */
export const onDecisionAsLeader = (node: Node, event: EventOf<MultiPaxos, 'decision'>): void => {
  onDecision(node, event);
  if (node.state.leader === node.id) proposeNext(node);
};

/** Returns the data of a note about a proposal's votes. */
const votesOn = ({ state }: Node, { acceptedBy, acceptors, pvalue }: Proposal) => ({
  slot: pvalue.slot,
  command: pvalue.command,
  voters: acceptedBy,
  acceptors,
  quorums: state.quorums,
});

/** Counts a phase 2 vote. */
export const onAccepted = (
  node: Node,
  { from, message }: EventOf<MultiPaxos, 'accepted'>,
): void => {
  const { ballot, proposals } = node.state;
  const proposal = proposals.get(message.slot);
  if (proposal === undefined || message.ballot !== ballot) return;
  const acceptedBy = including(proposal.acceptedBy, from);
  node.state.proposals = withEntry(proposals, message.slot, { ...proposal, acceptedBy });
  if (decideIfAccepted(node, message.slot)) proposeNext(node);
  else note(node, 'await-acceptances', votesOn(node, { ...proposal, acceptedBy }));
};

/** Decides a slot if a phase 2 quorum has accepted it, and returns whether it did. */
const decideIfAccepted = (node: Node, slot: number): boolean => {
  const { state } = node;
  const proposal = state.proposals.get(slot);
  if (proposal === undefined) return false;
  const { acceptedBy, acceptors, pvalue } = proposal;
  if (!isQuorum(2, acceptedBy, acceptors, state.quorums)) return false;
  note(
    node,
    hasEffect(pvalue.command) ? 'choose' : 'choose-without-effect',
    votesOn(node, proposal),
  );
  learn(node, [pvalue]);
  if (node.parameters.decisions === 'messages') {
    node.sendAll(replicasFor(node), { type: 'decision', decided: [pvalue] });
  }
  return true;
};

const sendHeartbeat = (node: Node): void => {
  const { id, now, state } = node;
  const decidedUpTo = slotOutOf(state) - 1;
  if (node.parameters.reads === 'lease') {
    state.leaseRound = { sentAt: now, grantedBy: [id] };
    grantLease(node, id);
  }
  node.sendAll(replicasFor(node), { type: 'ping', ballot: state.ballot, decidedUpTo, sentAt: now });
};

/** Cheap Paxos: proposes a configuration without the unresponsive members. */
const removeUnresponsive = (node: Node, missing: readonly NodeId[]): void => {
  const { state } = node;
  const unresponsive = missing.filter((each) => !state.auxiliaries.includes(each));
  const members = state.machine.configurations.at(-1)?.members ?? [];
  const rest = members.filter((each) => !unresponsive.includes(each));
  // A leader need not be a member, and an empty configuration could never decide again.
  if (rest.length === 0) return;
  if (
    unresponsive.every((each) => state.unresponsive.includes(each)) ||
    rest.length === members.length
  )
    return;
  state.unresponsive = [...new Set([...state.unresponsive, ...unresponsive])];
  state.waiting = [{ members: rest, request: null }, ...state.waiting];
  note(node, 'wake-auxiliaries', { unresponsive });
  proposeNext(node);
};

/** Sends a heartbeat and retransmits unanswered messages. */
export const onPingDue = (node: Node): void => {
  const { state } = node;
  node.setTimer('pingDue', node.parameters.pingInterval);
  sendHeartbeat(node);
  const decidedUpTo = slotOutOf(state) - 1;
  const isAsleep = (each: NodeId): boolean =>
    state.auxiliaries.includes(each) && !node.ruleEnabled('multi-paxos/wake-auxiliaries');
  for (const [slot, proposal] of state.proposals) {
    if (slot >= state.resendBelow) continue;
    const { acceptedBy, acceptors, pvalue } = proposal;
    const missing = acceptors.filter((each) => !acceptedBy.includes(each) && !isAsleep(each));
    node.sendAll(missing, { type: 'accept', ...pvalue, decidedUpTo });
    if (state.auxiliaries.length > 0) removeUnresponsive(node, missing);
    // Later slots wait for this one, so only its stall is reported.
    if (slot === decidedUpTo + 1) note(node, 'proposal-stalls', votesOn(node, proposal));
  }
  state.resendBelow = state.nextSlot;
  if (!isPrepared(state, state.nextSlot)) sendPrepares(node);
};

/** Queues a client command until the window has a free slot. */
export const onRequest = (
  node: Node,
  { message: { operation, request } }: EventOf<MultiPaxos, 'request'>,
): void => {
  const { state } = node;
  let command: Command;
  if (operation.kind === 'administer') {
    const members =
      operation.action.kind === 'changeMembers' ? inNodeOrder(operation.action.members) : [];
    const possible = state.servers.filter((each) => !state.auxiliaries.includes(each));
    if (members.length === 0 || members.some((each) => !possible.includes(each))) {
      const reason = `members must be one or more of ${formatList(possible)}`;
      return node.reply(request, { kind: 'fail', reason });
    }
    command = { members, request };
  } else {
    if (tryLeaseRead(node, operation as KeyValueOperation, request)) return;
    command = { operation: operation as KeyValueOperation, request }; // `serves` admits no other operations
  }
  note(node, 'queue-command');
  state.waiting = [...state.waiting, command];
  if (!state.pending.some((each) => isSameRequest(each, request)))
    state.pending = [...state.pending, request];
  if (node.role === 'leading') proposeNext(node);
};
