import { type EventOf, including, type NodeId } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { hasLowerBallot, reportFrom } from './acceptor.ts';
import { resetLeaderTimeout, sendPrepares } from './leadership.ts';
import { isBoundByLease } from './lease.ts';
import { startPhase2 } from './phase-2.ts';
import { learn } from './replica.ts';
import {
  acceptorsAt,
  emptyLeaderState,
  isPrepared,
  type Message,
  type MultiPaxos,
  type Node,
  slotOutOf,
  type View,
} from './server.ts';

/** Whether neither a higher promise nor another leader's lease rules out a PREPARE. */
export const mayPromise = (node: View, event: EventOf<MultiPaxos, 'prepare'>): boolean =>
  !hasLowerBallot(node, event) && !isBoundByLease(node, event.from);

/** Phase 1b: promises to reject lower ballots in every slot, and reports earlier votes. */
export const promise = (node: Node, { from, message }: EventOf<MultiPaxos, 'prepare'>): void => {
  const { ballot, fromSlot } = message;
  const { state } = node;
  const promised = state.ballot;
  const isNew = ballot > promised;
  state.ballot = ballot;
  const report = reportFrom(node, fromSlot);
  node.send(from, { type: 'promise', ballot, ...report });
  if (isNew) {
    state.leader = null;
    note(node, 'promise', { ballot, promised, from, fromSlot, report });
  }
};

/** True unless the rule to back off is switched off. */
export const backsOff = (node: View): boolean => node.ruleEnabled('multi-paxos/back-off');

/** Widens the leader timeout, so that the higher ballot can finish. */
export const doubleBackoff = ({ state }: Node): void => {
  state.backoffFactor = Math.min(16, state.backoffFactor * 2);
};

/** Reports that a preempted proposer does not back off. */
export const noteRetry = (node: Node): void =>
  note(node, 'retry-at-once', { ballot: node.state.ballot });

/** Returns this server's lowest ballot above the promised one. */
const nextBallot = ({ id, state: { ballot, servers } }: Node): number => {
  const first = servers.indexOf(id) + 1;
  const rounds = Math.floor((ballot - first) / servers.length) + 1;
  return first + Math.max(0, rounds) * servers.length;
};

/** Whether no other leader's lease keeps the server from starting a ballot. */
export const mayCampaign = (node: View): boolean => !isBoundByLease(node, node.id);

/** Postpones a ballot by another timeout. */
export const waitForLease = (node: Node): void => {
  note(node, 'wait-for-lease', { holder: node.state.lease?.to ?? null });
  resetLeaderTimeout(node);
};

/** Phase 1a: promises itself a new ballot, and asks the other acceptors unless that is enough. */
export const startBallot = (node: Node): void => {
  const { id, state } = node;
  Object.assign(state, { ...emptyLeaderState, waiting: state.waiting, pending: state.pending });
  state.ballot = nextBallot(node);
  state.leader = null;
  note(node, 'start-phase-1', { ballot: state.ballot, fromSlot: slotOutOf(state) });
  addPromise(node, id, reportFrom(node, slotOutOf(state)));
  if (hasQuorum(node)) return;
  noteMissingPromises(node);
  sendPrepares(node);
};

/** Reports that the previous ballot has not gathered a quorum in time. */
export const noteStall = (node: Node): void =>
  note(node, 'phase-1-stalls', { ballot: node.previousState.ballot });

/** Counts a promise, keeping the highest-ballot pvalue for each slot. */
const addPromise = (
  node: Node,
  from: NodeId,
  {
    accepted,
    checkpoint,
    decided,
  }: Pick<Extract<Message, { type: 'promise' }>, 'accepted' | 'checkpoint' | 'decided'>,
): void => {
  const { state } = node;
  state.promises = including(state.promises, from);
  const reported = new Map(state.reported);
  for (const pvalue of accepted) {
    const known = reported.get(pvalue.slot);
    const isHigher = known === undefined || pvalue.ballot > known.ballot;
    if (
      isHigher &&
      (known === undefined || node.ruleEnabled('multi-paxos/highest-accepted-per-slot'))
    ) {
      reported.set(pvalue.slot, pvalue);
    }
  }
  state.reported = reported;
  state.reportedUpTo = Math.max(
    state.reportedUpTo,
    ...[...accepted, ...decided].map(({ slot }) => slot),
  );
  learn(node, decided, checkpoint);
};

/** Whether a promise is the acceptor's first for the current ballot. */
export const isNewPromise = (
  { readonlyState: state }: View,
  { from, message }: EventOf<MultiPaxos, 'promise'>,
): boolean => message.ballot === state.ballot && !state.promises.includes(from);

/** Counts another acceptor's promise, and learns the decisions in it. */
export const countPromise = (node: Node, { from, message }: EventOf<MultiPaxos, 'promise'>): void =>
  addPromise(node, from, message);

/** Whether phase 1 is complete for the first open slot. */
export const hasQuorum = ({ readonlyState: state }: View): boolean =>
  isPrepared(state, slotOutOf(state));

const votesOf = ({ state }: Node) => {
  const { ballot, promises: voters, quorums } = state;
  return { ballot, voters, quorums, acceptors: acceptorsAt(state, slotOutOf(state)) };
};

/** Reports that the promises are not yet a quorum. */
export const noteMissingPromises = (node: Node): void =>
  note(node, 'await-promises', votesOf(node));

/** Reports the quorum, and starts to propose. */
export const takeOffice = (node: Node): void => {
  note(node, 'become-leader', votesOf(node));
  startPhase2(node);
};

/** Extends phase 1 to a configuration that a lone leader has decided while taking office. */
export const prepareNewMembers = (node: Node): void => {
  if (!hasQuorum(node)) sendPrepares(node);
};

/** Adopts the higher ballot that an acceptor has promised. */
export const adoptBallot = (
  { state }: Node,
  { message }: EventOf<MultiPaxos, 'preempted'>,
): void => {
  state.ballot = message.ballot;
  state.leader = null;
};
