import { type NodeId, withEntry } from '../../../kit/internal.ts';
import type { TransactionId } from '../../families/commit/transactions.ts';
import { type Cause, note } from '../teaching/notes.ts';
import { ballotAbove, firstLeaderOf } from './configuration.ts';
import { ballotOf, learnersOf, onPhase2b } from './learner.ts';
import { type Accepted, type AcceptorState, findManagerState, type Value } from './log.ts';
import {
  type Ballot,
  cacheAcceptorState,
  getAcceptorState,
  type Message,
  type Node,
  persistAcceptorState,
  type Received,
  type State,
  setBallot,
} from './server.ts';

/** Sends a message, or handles it immediately if it is for another role of this server. */
export const dispatch = (node: Node, to: NodeId, message: Message): void => {
  if (to !== node.id) return node.send(to, message);
  const from = node.id;
  if (message.type === 'phase1a') onPhase1a(node, { from, message });
  if (message.type === 'phase1b') onPhase1b(node, { from, message });
  if (message.type === 'phase2a') onPhase2a(node, { from, message });
  if (message.type === 'phase2b') onPhase2b(node, { from, message });
  if (message.type === 'inquiry') onInquiry(node, { from, message });
};

/** Phase 1b: promises to reject lower ballots, and reports what it has accepted. */
export const onPhase1a = (node: Node, { from, message }: Received<'phase1a'>): void => {
  const { ballot, transaction } = message;
  const register = getAcceptorState(node, transaction);
  const { accepted, promised } = register;
  if (ballot < promised) return refuse(node, from, transaction, ballot, promised);
  persistAcceptorState(node, 'promised', transaction, { accepted, promised: ballot });
  if (from !== node.id) note(node, 'promise', { transaction, from, ballot, promised });
  dispatch(node, from, { type: 'phase1b', transaction, ballot, accepted });
};

const refuse = (
  node: Node,
  to: NodeId,
  transaction: TransactionId,
  ballot: number,
  promised: number,
): void => {
  note(node, 'reject-ballot', { transaction, ballot, promised });
  if (ballot > 0 && to !== node.id)
    node.send(to, { type: 'refusal', transaction, ballot, promised });
};

/**
 * Phase 2b. In ballot 0 the acceptor waits for every vote or for an Aborted, so that one record and
 * one message cover all instances.
 */
export const onPhase2a = (node: Node, { from, message }: Received<'phase2a'>): void => {
  const { ballot, rms, transaction, values } = message;
  const { accepted: before, promised } = getAcceptorState(node, transaction);
  if (ballot < promised && node.ruleEnabled('paxos-commit/keep-promise'))
    return refuse(node, from, transaction, ballot, promised);
  const newVotes = Object.entries(values).filter(([rm]) => ballot > 0 || before[rm]?.ballot !== 0);
  if (newVotes.length === 0) return; // a duplicate
  const accepted: Accepted = {
    ...before,
    ...Object.fromEntries(newVotes.map(([rm, value]) => [rm, { ballot, value }])),
  };
  const register: AcceptorState = { promised: Math.max(ballot, promised), accepted };
  const isAborted = newVotes.some(([, value]) => value === 'Aborted');
  if (ballot === 0 && !isAborted && !rms.every((rm) => rm in accepted)) {
    note(node, 'await-votes', { transaction, rms, accepted });
    return cacheAcceptorState(node.state, transaction, register);
  }
  const forced = node.ruleEnabled('paxos-commit/force-accepted');
  persistAcceptorState(node, 'accepted', transaction, register, forced);
  if (ballot === 0 || from !== node.id) note(node, 'accept', { transaction, rms, accepted });
  const isForAll = node.parameters.faster && ballot === 0;
  const learners = isForAll
    ? learnersOf(rms, transaction)
    : [ballot === 0 ? firstLeaderOf(node.state.configuration, transaction) : from];
  for (const to of learners) dispatch(node, to, { type: 'phase2b', transaction, ballot, accepted });
};

/** Phase 1a: starts a higher ballot in all instances. */
export const startBallot = (
  node: Node,
  { rms, transaction }: Pick<Ballot, 'rms' | 'transaction'>,
  cause: Cause,
): void => {
  const { id, state } = node;
  const { acceptors } = state.configuration;
  const ballot = ballotAbove(state.configuration, id, getAcceptorState(node, transaction).promised);
  note(node, 'taken-over', { transaction, ballot, cause, leader: id });
  setBallot(state, {
    transaction,
    rms,
    number: ballot,
    phase: 1,
    replies: new Map(),
    deadlineMicros: node.now + node.parameters.answerTimeout,
  });
  // Its own promise is stored first, so that it never reuses a ballot after a crash.
  const others = acceptors.filter((each) => each !== id);
  for (const to of [id, ...others]) dispatch(node, to, { type: 'phase1a', transaction, ballot });
};

/** Phase 2a: selects the value of the highest ballot, or Aborted if none was accepted. */
const valueFor = (node: Node, rm: NodeId, replies: Ballot['replies']): Value => {
  const accepted = [...replies.values()].flatMap((each) => each[rm] ?? []);
  const highest = accepted.reduce<(typeof accepted)[number] | null>(
    (best, each) => (best === null || each.ballot > best.ballot ? each : best),
    null,
  );
  if (highest === null)
    return node.ruleEnabled('paxos-commit/free-means-abort') ? 'Aborted' : 'Prepared';
  return node.ruleEnabled('paxos-commit/highest-accepted') ? highest.value : 'Aborted';
};

/** Counts a promise, and sends phase 2a once there is a quorum. */
export const onPhase1b = (node: Node, { from, message }: Received<'phase1b'>): void => {
  const known = ballotOf(node, message);
  if (known?.phase !== 1) return;
  const ballot = { ...known, replies: withEntry(known.replies, from, message.accepted) };
  const { replies, number, rms, transaction } = ballot;
  const { quorum } = node.state.configuration;
  if (replies.size < quorum) {
    note(node, 'await-promises', { count: replies.size, needed: quorum });
    return setBallot(node.state, ballot);
  }
  const values = Object.fromEntries(rms.map((rm) => [rm, valueFor(node, rm, replies)]));
  const free = rms.filter((rm) => ![...replies.values()].some((accepted) => rm in accepted));
  const value = values[free[0] ?? ''];
  if (value === undefined)
    note(node, 'propose-forced', {
      transaction,
      to: [...replies.keys()],
      ...(!node.ruleEnabled('paxos-commit/highest-accepted') && { ignoresVotes: true }),
    });
  else note(node, 'propose-free', { transaction, free, value });
  setBallot(node.state, {
    ...ballot,
    phase: 2,
    replies: new Map(),
    deadlineMicros: node.now + node.parameters.answerTimeout,
  });
  for (const to of replies.keys())
    dispatch(node, to, { type: 'phase2a', transaction, ballot: number, rms, values });
};

/** Records a higher promise, so that the next ballot exceeds it. */
export const onRefusal = (node: Node, { message }: Received<'refusal'>): void => {
  const { ballot, promised, transaction } = message;
  if (node.state.ballots.get(transaction)?.number !== ballot) return;
  const { accepted, promised: own } = getAcceptorState(node, transaction);
  cacheAcceptorState(node.state, transaction, { accepted, promised: Math.max(own, promised) });
};

/** Whether this server leads a transaction at the moment. */
export const isLeading = (
  { ballots }: Pick<State, 'ballots'>,
  transaction: TransactionId,
): boolean => (ballots.get(transaction)?.deadlineMicros ?? null) !== null;

/** Reports the decision if it is known, and otherwise starts a ballot. */
export const onInquiry = (node: Node, { from, message }: Received<'inquiry'>): void => {
  const { rms, transaction } = message;
  const managerState = findManagerState(node.state, transaction);
  if (managerState === 'commit' || managerState === 'abort') {
    note(node, 'report-decision', { transaction, from, decision: managerState });
    return node.send(from, { type: managerState, transaction });
  }
  if (isLeading(node.state, transaction)) return;
  startBallot(node, { rms, transaction }, { kind: 'timeout', of: from === node.id ? null : from });
};
