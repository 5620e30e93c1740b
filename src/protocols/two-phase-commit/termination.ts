import {
  type EventOf,
  formatList,
  formatWithVerb,
  type NodeId,
  withEntry,
} from '../../kit/internal.ts';
import { forceLog } from '../families/commit/log.ts';
import { writeIndexedRecord } from '../families/commit/log-index.ts';
import {
  coordinatorOf,
  decisionLabels,
  operationOf,
  type TransactionId,
} from '../families/commit/transactions.ts';
import { findDecision } from './log.ts';
import { applyDecision, keysOf, markSeen } from './participant.ts';
import {
  cooperation,
  type Node,
  overdue,
  type Prepared,
  type TwoPhase,
  timeoutActions,
} from './state.ts';

/**
 * Requests the decision from the coordinator and, with cooperative termination, the other
 * participants.
 */
export const inquire = (node: Node, entry: Prepared): void => {
  const { state, id, now, parameters } = node;
  const { transaction, participants, inquiries, blockedSinceMicros } = entry;
  const others = parameters.cooperativeTermination ? participants : [];
  const recipients = [coordinatorOf(transaction), ...others.filter((each) => each !== id)];
  node.sendAll(recipients, { type: 'inquiry', transaction });
  const isBlocked = inquiries > 0;
  const name = operationOf(transaction);
  if (isBlocked && blockedSinceMicros === null) {
    const locked = formatWithVerb(keysOf(entry.writes), 'stays', 'stay');
    const rule = 'two-phase-commit/no-unilateral-abort';
    node.note(
      `is blocked: it cannot learn the decision on ${name}, so ${locked} locked`,
      node.role === 'blocked' ? { rule } : { rule, important: true },
    );
  } else {
    node.note(`asks ${formatList(recipients)} for the decision on ${name}`, timeoutActions);
  }
  state.prepared = withEntry(state.prepared, transaction, {
    ...entry,
    inquiries: inquiries + 1,
    blockedSinceMicros: isBlocked ? (blockedSinceMicros ?? now) : null,
    deadlineMicros: now + parameters.decisionTimeout,
  });
};

/** Requests overdue decisions. A prepared participant cannot decide unilaterally. */
export const onDecisionTimeout = (node: Node): void => {
  const rule = 'two-phase-commit/no-unilateral-abort';
  for (const entry of overdue([...node.state.prepared.values()], node.now)) {
    if (node.ruleEnabled(rule)) {
      inquire(node, entry);
      continue;
    }
    applyDecision(node, entry, 'abort');
    const name = operationOf(entry.transaction);
    node.note(`times out and aborts ${name} unilaterally, despite its yes vote`, { rule });
  }
};

/** Answers a request for the decision. */
export const onInquiry = (node: Node, { from, message }: EventOf<TwoPhase, 'inquiry'>): void =>
  coordinatorOf(message.transaction) === node.id
    ? answerAsCoordinator(node, from, message.transaction)
    : answerAsParticipant(node, from, message.transaction);

/** Reports a commit that the coordinator remembers, and otherwise presumes abort. */
const answerAsCoordinator = (node: Node, from: NodeId, transaction: TransactionId): void => {
  const { coordinated } = node.state;
  if (coordinated.get(transaction)?.phase === 'voting') return; // the decision will be broadcast
  const decided = findDecision(node.state, transaction);
  const name = operationOf(transaction);
  const decision = decided?.ended ? 'abort' : (decided?.decision ?? 'abort');
  node.send(from, { type: decision, transaction });
  node.note(
    decided?.decision === decision
      ? `tells ${from} that ${name} is ${decisionLabels[decision]}`
      : `has no record of ${name}, presumes abort and tells ${from}`,
    cooperation,
  );
};

/**
 * Cooperative termination (BHG 7.4): reports the decision, aborting first if this node has not
 * voted. The record is forced because the requester acts on the reply.
 */
const answerAsParticipant = (node: Node, from: NodeId, transaction: TransactionId): void => {
  const { state } = node;
  const name = operationOf(transaction);
  if (state.prepared.has(transaction)) {
    node.send(from, { type: 'uncertain', transaction });
    return node.note(`is also in doubt about ${name} and cannot help ${from}`, cooperation);
  }
  const decided = findDecision(state, transaction);
  const decision = decided?.decision ?? 'abort';
  if (decided === null) {
    const reason = `${from} asked before it was prepared here`;
    writeIndexedRecord(node, { kind: 'abort', forced: true, transaction, reason });
    markSeen(state, transaction);
  } else if (decided.position >= state.forcedLength) forceLog(node);
  node.send(from, { type: decision, transaction });
  node.note(
    decided === null
      ? `has not voted on ${name}, aborts it and tells ${from}`
      : `tells ${from} that ${name} is ${decisionLabels[decision]}`,
    cooperation,
  );
};

/** Handles the reply of another participant that is also in doubt. */
export const onUncertain = (
  node: Node,
  { from, message }: EventOf<TwoPhase, 'uncertain'>,
): void => {
  const { state } = node;
  const { transaction } = message;
  const entry = state.prepared.get(transaction);
  if (entry === undefined || entry.uncertain.includes(from)) return;
  const uncertain = [...entry.uncertain, from];
  state.prepared = withEntry(state.prepared, transaction, { ...entry, uncertain });
  const name = operationOf(transaction);
  node.note(`learns that ${from} is also in doubt about ${name}`, cooperation);
};
