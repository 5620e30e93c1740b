import { type EventOf, formatCount, including, type NodeId } from '../../kit/internal.ts';
import { rejectBallot, reportFrom } from './acceptor.ts';
import { resetLeaderTimeout, sendPrepares, stepDown } from './leadership.ts';
import { isLeasedToOther } from './lease.ts';
import { becomeLeader, proposeNext } from './phase-2.ts';
import { learnFromPeer } from './replica.ts';
import {
  emptyLeaderState,
  isPrepared,
  type Message,
  type MultiPaxos,
  type Node,
  slotOutOf,
} from './server.ts';
import { slotCount } from './slots.ts';

/** Phase 1b: promises to reject lower ballots in every slot, and reports earlier votes. */
export const onPrepare = (node: Node, { from, message }: EventOf<MultiPaxos, 'prepare'>): void => {
  const { ballot, fromSlot } = message;
  if (ballot < node.state.ballot) return rejectBallot(node, from, ballot);
  const rule = 'multi-paxos/refuse-under-lease';
  if (isLeasedToOther(node, from) && node.ruleEnabled(rule)) {
    const to = node.state.lease?.to;
    const reason = to
      ? `${to} holds its lease`
      : 'a lease from before its restart may still be valid';
    return node.note(`ignores ${from}’s PREPARE because ${reason}`, { rule });
  }
  const { state } = node;
  const isNew = ballot > state.ballot;
  state.ballot = ballot;
  const report = reportFrom(node, fromSlot);
  node.send(from, { type: 'promise', ballot, ...report });
  if (isNew) {
    state.leader = null;
    const slots = slotCount([...report.accepted, ...report.decided]);
    const commands = slots === 0 ? 'no commands' : formatCount(slots, 'command');
    node.note(
      `promises ballot ${ballot} to ${from} and reports ${commands} from slot ${fromSlot} onwards`,
      {
        section: '§3',
      },
    );
  }
  if (node.role === 'following') resetLeaderTimeout(node);
  else if (isNew) backOff(node);
};

/** Backs off so that the higher ballot can finish. */
const backOff = (node: Node): void => {
  const rule = 'multi-paxos/back-off';
  if (node.ruleEnabled(rule)) {
    node.state.backoffFactor = Math.min(16, node.state.backoffFactor * 2);
    return stepDown(node);
  }
  node.note(`is preempted by ballot ${node.state.ballot} and immediately tries a higher one`, {
    rule,
  });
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
    return resetLeaderTimeout(node);
  }
  Object.assign(state, { ...emptyLeaderState, waiting: state.waiting, pending: state.pending });
  state.ballot = nextBallot(node);
  state.leader = null;
  node.become('preparing');
  node.note(
    `starts phase 1 with ballot ${state.ballot} for all slots from ${slotOutOf(state)} onwards`,
    {
      section: '§3',
      important: true,
    },
  );
  countPromise(node, id, reportFrom(node, slotOutOf(state)));
  if (!isPrepared(state, slotOutOf(state))) sendPrepares(node);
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
  if (state.leader === node.id) proposeNext(node);
  else if (isPrepared(state, slotOutOf(state))) becomeLeader(node);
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
