import { formatList } from '../../kit/internal.ts';
import { operationOf } from '../families/commit/transactions.ts';
import { applyDecision, decide } from './decision.ts';
import { decisionOf } from './pre-commit.ts';
import { inquire } from './recovery.ts';
import {
  assumesCrashesOnly,
  type CoordinatedTransaction,
  isExcluded,
  type Node,
  type PendingTransaction,
  sections,
} from './state.ts';
import { elect, terminate } from './termination.ts';

/** Handles a participant's timeout on its coordinator. */
const onCoordinatorTimeout = (node: Node, entry: PendingTransaction): void => {
  const { hasRestarted, state, transaction, view } = entry;
  if (node.parameters.onSilence === 'ask' || hasRestarted) return elect(node, entry, view + 1);
  const decision = state === 'committable' ? 'commit' : 'abort';
  node.note(`times out while ${state} and ${decision}s ${operationOf(transaction)} unilaterally`, {
    section: sections.timeouts,
    important: true,
  });
  applyDecision(node, entry, decision, 'its coordinator was silent');
};

/** Handles a coordinator's timeout on replies. */
const onReplyTimeout = (node: Node, entry: CoordinatedTransaction): void => {
  const { round, sites, transaction, view } = entry;
  const { phase, states, target } = round;
  const name = operationOf(transaction);
  const section = sections.timeouts;
  const silent = sites.filter((site) => states.get(site) !== target && site !== node.id);
  if (phase === 'voting') {
    const reason = `no vote from ${formatList(sites.filter((site) => !states.has(site)))}`;
    node.note(`aborts ${name}: ${reason}`, { section, important: true });
    decide(node, entry, 'abort', reason);
  } else if (phase !== 'moving') {
    terminate(node, entry);
  } else if (!assumesCrashesOnly(node)) {
    elect(node, entry, view + 1);
  } else if (node.parameters.missingAcknowledgements === 'abort') {
    node.note(`aborts ${name}: ${formatList(silent)} did not acknowledge`, {
      section,
      important: true,
    });
    decide(node, entry, 'abort', 'not all acknowledged');
  } else {
    node.note(`commits ${name} without ${formatList(silent)}: it treats a missing ACK as a crash`, {
      section,
      important: true,
    });
    decide(node, entry, decisionOf[target], '');
  }
};

/** Handles expired deadlines or, if the timer was fired early, those that expire next. */
export const onTimeout = (node: Node): void => {
  const open = [...node.state.open.values()];
  const next = Math.min(...open.map(({ deadlineMicros }) => deadlineMicros));
  for (const entry of open) {
    const { deadlineMicros, round } = entry;
    if (deadlineMicros > Math.max(node.now, next)) continue;
    if (isExcluded(node, entry)) inquire(node, entry);
    else if (round === null) onCoordinatorTimeout(node, entry);
    else onReplyTimeout(node, { ...entry, round });
  }
};
