import { type EventOf, including, type NodeId } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { rejectBallot, reportFrom } from './acceptor.ts';
import { resetLeaderTimeout, sendPrepares, stepDown } from './leadership.ts';
import { isLeasedToOther } from './lease.ts';
import { becomeLeader, proposeNext } from './phase-2.ts';
import { learnFromPeer } from './replica.ts';
import {
  acceptorsAt,
  emptyLeaderState,
  isPrepared,
  type Message,
  type MultiPaxos,
  type Node,
  slotOutOf,
} from './server.ts';

/** Phase 1b: promises to reject lower ballots in every slot, and reports earlier votes. */
export const onPrepare = (node: Node, { from, message }: EventOf<MultiPaxos, 'prepare'>): void => {
  const { ballot, fromSlot } = message;
  const { state } = node;
  const promised = state.ballot;
  if (ballot < promised) return rejectBallot(node, from, ballot, 1);
  if (isLeasedToOther(node, from) && node.ruleEnabled('multi-paxos/refuse-under-lease'))
    return note(node, 'honour-lease', { from, holder: state.lease?.to ?? null });
  const isNew = ballot > promised;
  state.ballot = ballot;
  const report = reportFrom(node, fromSlot);
  node.send(from, { type: 'promise', ballot, ...report });
  if (isNew) {
    state.leader = null;
    note(node, 'promise', { ballot, promised, from, fromSlot, report });
  }
  if (node.role === 'following') resetLeaderTimeout(node);
  else if (isNew) backOff(node);
};

/** Backs off so that the higher ballot can finish. */
const backOff = (node: Node): void => {
  if (node.ruleEnabled('multi-paxos/back-off')) {
    node.state.backoffFactor = Math.min(16, node.state.backoffFactor * 2);
    return stepDown(node);
  }
  note(node, 'retry-at-once', { ballot: node.state.ballot });
  startPhase1(node);
};

/** Returns this server's lowest ballot above the promised one. */
const nextBallot = ({ id, state: { ballot, servers } }: Node): number => {
  const first = servers.indexOf(id) + 1;
  const rounds = Math.floor((ballot - first) / servers.length) + 1;
  return first + Math.max(0, rounds) * servers.length;
};

/** Starts phase 1 with a new ballot. */
export const startPhase1 = (node: Node): void => {
  const { id, state } = node;
  if (isLeasedToOther(node, id) && node.ruleEnabled('multi-paxos/refuse-under-lease')) {
    note(node, 'wait-for-lease', { holder: state.lease?.to ?? null });
    return resetLeaderTimeout(node);
  }
  Object.assign(state, { ...emptyLeaderState, waiting: state.waiting, pending: state.pending });
  state.ballot = nextBallot(node);
  state.leader = null;
  node.become('preparing');
  note(node, 'start-phase-1', { ballot: state.ballot, fromSlot: slotOutOf(state) });
  countPromise(node, id, reportFrom(node, slotOutOf(state)));
  if (!isPrepared(state, slotOutOf(state))) sendPrepares(node);
};

/** Abandons a ballot that has not gathered a quorum in time. */
export const retryPhase1 = (node: Node): void => {
  const { ballot } = node.state;
  startPhase1(node);
  if (node.state.ballot > ballot) note(node, 'phase-1-stalls', { ballot });
};

/** Counts a promise, keeping the highest-ballot pvalue for each slot. */
const countPromise = (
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
  if (learnFromPeer(node, decided, checkpoint) === 'deposed') return;
  if (state.leader === node.id) return proposeNext(node);
  const { ballot, promises: voters, quorums } = state;
  const votes = { ballot, voters, quorums, acceptors: acceptorsAt(state, slotOutOf(state)) };
  if (!isPrepared(state, slotOutOf(state))) return note(node, 'await-promises', votes);
  note(node, 'become-leader', votes);
  becomeLeader(node);
};

/** Counts the first promise from each acceptor for the current ballot. */
export const onPromise = (node: Node, { from, message }: EventOf<MultiPaxos, 'promise'>): void => {
  if (message.ballot === node.state.ballot && !node.state.promises.includes(from)) {
    countPromise(node, from, message);
  }
};

/** Abandons a ballot that an acceptor has rejected. */
export const onPreempted = (
  node: Node,
  { message: { ballot } }: EventOf<MultiPaxos, 'preempted'>,
): void => {
  if (ballot <= node.state.ballot) return;
  node.state.ballot = ballot;
  node.state.leader = null;
  backOff(node);
};
