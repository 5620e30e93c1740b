import { type EventOf, formatList, type NodeId, withEntry } from '../../kit/internal.ts';
import { writeIndexedRecord } from '../families/commit/log-index.ts';
import { operationOf, type TransactionId } from '../families/commit/transactions.ts';
import { decide, recipientsInView } from './decision.ts';
import { findDecision } from './log.ts';
import { adoptView, decisionOf, startAttempt } from './pre-commit.ts';
import {
  assumesCrashesOnly,
  type CoordinatedTransaction,
  findRound,
  isEnhanced,
  isExcluded,
  type Node,
  type PendingTransaction,
  quorumSizes,
  type SiteState,
  sections,
  setPending,
  type ThreePhase,
  withReply,
} from './state.ts';

/** Elects the coordinator of a view, which may be this site. */
export const elect = (node: Node, entry: PendingTransaction, view: number): void => {
  const { sites, transaction } = entry;
  const next = sites[view % sites.length] ?? node.id;
  if (next === node.id) return requestStates(node, entry, view);
  const last = sites[entry.view % sites.length];
  const name = operationOf(transaction);
  const why =
    last === node.id ? `cannot decide ${name}` : `times out waiting for ${last} in ${name}`;
  node.note(`${why} and elects ${next}`, { section: sections.termination });
  node.send(next, { type: 'elected', transaction, view });
  const deadlineMicros = node.now + node.parameters.answerTimeout;
  setPending(node.state, { ...entry, view, round: null, deadlineMicros });
};

/** E3PC logs the view, so that the site still ignores earlier coordinators after a crash. */
const storeView = (node: Node, transaction: TransactionId, view: number): void => {
  const forced = node.ruleEnabled('three-phase-commit/force-elected');
  if (isEnhanced(node)) writeIndexedRecord(node, { kind: 'elected', transaction, view, forced });
};

/** The new coordinator requests the other sites' states. */
const requestStates = (node: Node, entry: PendingTransaction, view: number): void => {
  const { attempt, state, transaction } = entry;
  const others = recipientsInView(node, entry, view);
  const whom =
    others.length === 0
      ? 'no other participant remains'
      : `sends STATE-REQ to ${formatList(others)}`;
  node.note(`becomes coordinator of ${operationOf(transaction)}: ${whom}`, {
    id: 'taken-over',
    section: sections.termination,
    important: true,
  });
  storeView(node, transaction, view);
  for (const to of others) node.send(to, { type: 'stateRequest', transaction, view });
  const asking: CoordinatedTransaction = {
    ...entry,
    view,
    round: {
      phase: 'asking',
      target: 'committable',
      states: new Map([[node.id, state]]),
      attempts: new Map([[node.id, attempt]]),
    },
    deadlineMicros: node.now + node.parameters.answerTimeout,
  };
  if (others.length === 0) terminate(node, asking);
  else setPending(node.state, asking);
};

/**
 * Returns the transaction if it is undecided. Otherwise replies with the decision, aborting first if
 * this site never voted.
 */
export const findPendingOrReply = (
  node: Node,
  from: NodeId,
  transaction: TransactionId,
): PendingTransaction | null => {
  const entry = node.state.open.get(transaction);
  if (entry !== undefined) return entry;
  const decision = findDecision(node.state, transaction);
  if (decision === null) writeIndexedRecord(node, { kind: 'abort', transaction, forced: true });
  node.send(from, { type: decision ?? 'abort', transaction });
  const name = operationOf(transaction);
  node.note(
    decision === null
      ? `has not voted on ${name}, aborts it and tells ${from}`
      : `tells ${from} to ${decision} ${name}`,
    { section: sections.termination },
  );
  return null;
};

/** Starts the termination protocol, unless the election is stale. */
export const onElected = (node: Node, { from, message }: EventOf<ThreePhase, 'elected'>): void => {
  const entry = findPendingOrReply(node, from, message.transaction);
  if (entry === null || isExcluded(node, entry) || message.view <= entry.view) return;
  requestStates(node, entry, message.view);
};

/** Adopts a new coordinator and reports this site's state. */
export const onStateRequest = (
  node: Node,
  { from, message }: EventOf<ThreePhase, 'stateRequest'>,
): void => {
  const { transaction, view } = message;
  if (findPendingOrReply(node, from, transaction) === null) return;
  const entry = adoptView(node, message);
  if (entry === null) return;
  const { attempt, state } = entry;
  storeView(node, transaction, entry.view);
  setPending(node.state, entry);
  node.send(from, { type: 'stateReport', transaction, view, state, attempt });
};

/** Records a state, and applies the termination rules after the last one. */
export const onStateReport = (
  node: Node,
  { from, message }: EventOf<ThreePhase, 'stateReport'>,
): void => {
  const asking = findRound(node, 'asking', message);
  if (asking === null) return;
  const told = withReply(asking, from, message.state);
  const attempts = withEntry(told.round.attempts, from, message.attempt);
  const entry: CoordinatedTransaction = { ...told, round: { ...told.round, attempts } };
  if (entry.round.states.size > recipientsInView(node, entry, entry.view).length)
    terminate(node, entry);
  else setPending(node.state, entry);
};

/** Applies the termination rules to the reported states, none of which is a decision. */
export const terminate = (node: Node, entry: CoordinatedTransaction): void => {
  if (assumesCrashesOnly(node)) terminateBySites(node, entry);
  else if (isEnhanced(node)) terminateByAttempts(node, entry);
  else terminateByMajority(node, entry);
};

/** TR3 and TR4 of BHG. A site that does not reply is assumed to have crashed. */
const terminateBySites = (node: Node, entry: CoordinatedTransaction): void => {
  const { round, transaction } = entry;
  const name = operationOf(transaction);
  const who = [...round.states];
  const ready = who.flatMap(([site, state]) => (state === 'committable' ? [site] : []));
  const isOne = who.length === 1;
  if (ready.length === 0) {
    node.note(
      `aborts ${name}: ${formatList(who.map(([site]) => site))} ${isOne ? 'is' : 'are'} uncertain, so it concludes that no node has committed`,
      { section: `${sections.termination}, TR3`, important: true },
    );
    return decide(node, entry, 'abort', 'its coordinator died');
  }
  node.note(
    `proceeds to commit ${name}: ${formatList(ready)} ${ready.length === 1 ? 'is' : 'are'} committable, so every vote was yes`,
    { section: `${sections.termination}, TR4`, important: true },
  );
  startAttempt(node, entry, 'committable');
};

/** MTR3 to MTR5 of BHG: proceeds if a commit or abort quorum is possible, and otherwise blocks. */
const terminateByMajority = (node: Node, entry: CoordinatedTransaction): void => {
  const { round, sites, transaction } = entry;
  const name = operationOf(transaction);
  const states = [...round.states.values()];
  const countOf = (state: SiteState): number => states.filter((each) => each === state).length;
  const needed = quorumSizes(sites.length, node.ruleEnabled('three-phase-commit/majority'));
  const section = sections.majority;
  if (countOf('committable') > 0 && states.length - countOf('abortable') >= needed.committable) {
    node.note(`proceeds to commit ${name}: a commit quorum is possible`, {
      section,
      important: true,
    });
    startAttempt(node, entry, 'committable');
  } else if (states.length - countOf('committable') >= needed.abortable) {
    node.note(`proceeds to abort ${name}: an abort quorum is possible`, {
      section,
      important: true,
    });
    startAttempt(node, entry, 'abortable');
  } else {
    block(node, entry);
  }
};

const block = (node: Node, entry: CoordinatedTransaction): void => {
  const { round, sites, transaction } = entry;
  node.note(
    `is blocked on ${operationOf(transaction)}: the states of ${round.states.size} of ${sites.length} nodes allow no quorum`,
    { id: 'blocked', section: sections.majority, ...(entry.isBlocked ? {} : { important: true }) },
  );
  const deadlineMicros = node.now + node.parameters.decisionTimeout;
  setPending(node.state, { ...entry, round: null, isBlocked: true, deadlineMicros });
};

/** E3PC: any majority intersects every successful attempt, so it can follow the latest one reported. */
const terminateByAttempts = (node: Node, entry: CoordinatedTransaction): void => {
  const { round, sites, transaction } = entry;
  const { attempts, states } = round;
  const needed = quorumSizes(sites.length, node.ruleEnabled('three-phase-commit/majority'));
  if (states.size < needed.committable) return block(node, entry);
  const latest = Math.max(...attempts.values());
  const isLatestAlone = node.ruleEnabled('three-phase-commit/latest-attempt');
  const marks = [...states].filter(([site]) => !isLatestAlone || attempts.get(site) === latest);
  const target = marks.some(([, state]) => state === 'committable') ? 'committable' : 'abortable';
  const why =
    latest < 0 ? 'no earlier attempt was reported' : `the latest attempt left servers ${target}`;
  node.note(`proceeds to ${decisionOf[target]} ${operationOf(transaction)}: ${why}`, {
    rule: 'three-phase-commit/latest-attempt',
    important: true,
  });
  startAttempt(node, entry, target);
};
