import {
  countingCases,
  coverageChecks,
  defineProperties,
  type FactSources,
  formatList,
  fullQuorum,
  type Monitor,
  monitorsOf,
  type NodeId,
  stableFacts,
  terminationLiveness,
  violation,
} from '../../kit/internal.ts';
import { finalDecisions } from '../families/commit/decisions.ts';
import {
  appendedRecords,
  commitsAreUnanimous,
  decisionsAgree,
  type Logged,
} from '../families/commit/log.ts';
import { operationOf, type TransactionId } from '../families/commit/transactions.ts';
import type { LogRecord } from './log.ts';
import { cite } from './paper.ts';
import type { Site, SiteState } from './state.ts';
import { threePhaseNode } from './three-phase-commit.ts';

/** The safety and liveness properties. */
const statements = defineProperties('three-phase-commit', cite, {
  atomicity: {
    title: 'Atomicity',
    section: '7.3, AC1 and AC2',
    claim:
      'No transaction is committed by one server and aborted by another, or by the same one later.',
  },
  unanimity: {
    title: 'Commit validity',
    section: '7.3, AC3',
    claim: 'A transaction is committed only if all its servers have voted yes.',
  },
  coexistence: {
    title: 'Non-blocking invariant',
    section: '7.5, non-blocking property; Figure 7-9',
    claim:
      'No node commits while another is uncertain, or aborts while another is committable. This applies to nodes that have not crashed, under the basic termination protocol.',
  },
  'somebody-can-be-served': {
    title: 'Termination',
    section: '7.5; 7.3, AC5',
    claim:
      'A node that has not crashed since voting eventually decides, even if others crash. With majority termination, this is checked only while it can reach all other nodes.',
  },
});

const logged = (node: NodeId, before: Site | null, after: Site): readonly Logged<LogRecord>[] =>
  appendedRecords(before, after).map((record) => ({ node, record }));

const sources: FactSources<Site, Logged<LogRecord>> = {
  read: threePhaseNode.read,
  decides: logged,
};
const always = monitorsOf('always', stableFacts(sources));

const aboutWhole = { ...statements.atomicity, about: 'whole-transactions' } as const;
const decisions = finalDecisions(threePhaseNode.read);
const atomicity = monitorsOf('always', decisions)(aboutWhole, decisionsAgree);

const unanimity = always(statements.unanimity, () =>
  commitsAreUnanimous<LogRecord>(
    (record) => (record.kind === 'yes' ? record.sites : null),
    (missing) => `${formatList(missing)} never voted yes`,
  ),
);

/** The state that each decision rules out at sites that have not crashed. */
const excludedBy = { commit: 'uncertain', abort: 'committable' } as const;

const coexistence: Monitor = {
  ...statements.coexistence,
  kind: 'always',
  requires: { termination: 'sites' },
  watch: countingCases({ noun: 'decision' }, (_, tally) => {
    const undecided = new Map<TransactionId, Map<NodeId, SiteState>>();
    return (record) => {
      const { after, before, kind, node } = record;
      if (node === null) return null;
      if (kind === 'intervention' && record.entry.intervention.kind === 'kill')
        for (const states of undecided.values()) states.delete(node);
      if (before === after || kind === 'start') return null;
      const [was, is] = [threePhaseNode.read(before), threePhaseNode.read(after)];
      if (was === null || is === null || was.open === is.open) return null;
      for (const { hasRestarted, state, transaction } of is.open.values()) {
        const states = undecided.get(transaction) ?? new Map<NodeId, SiteState>();
        if (!hasRestarted) undecided.set(transaction, states.set(node, state));
      }
      for (const { kind: decision, transaction } of appendedRecords(was, is)) {
        if (decision !== 'commit' && decision !== 'abort') continue;
        const states = undecided.get(transaction) ?? new Map<NodeId, SiteState>();
        states.delete(node);
        if (states.size === 0) undecided.delete(transaction);
        tally.count(record);
        const excluded = excludedBy[decision];
        const others = [...states].flatMap(([other, state]) => (state === excluded ? [other] : []));
        if (others.length > 0)
          return violation(
            [node, ...others],
            `${node} ${decision}s ${operationOf(transaction)} while ${formatList(others)} ${others.length === 1 ? 'is' : 'are'} ${excluded}.`,
          );
      }
      return null;
    };
  }),
};

/** The termination bound, in timeouts. Every site in turn may be elected and found to have crashed. */
const TERMINATION_TIMEOUTS = 20;

const liveness = terminationLiveness(statements['somebody-can-be-served'], {
  read: threePhaseNode.read,
  waitsFor: ({ open, self }) => {
    const isCrashOnly = self.parameters.termination === 'sites';
    return [...open.values()].flatMap(({ hasRestarted, transaction }) =>
      isCrashOnly && hasRestarted ? [] : [`the decision on ${operationOf(transaction)}`],
    );
  },
  waiting: ({ open }) => open,
  needs: ({ nodes, parameters }) =>
    parameters['termination'] === 'sites' ? [] : [fullQuorum(nodes)],
  within: ({ parameters }) => TERMINATION_TIMEOUTS * Number(parameters['decisionTimeout']),
  patience: ({ parameters }) => Number(parameters['answerTimeout']),
});

export const properties: readonly Monitor[] = [atomicity, unanimity, coexistence, liveness];

/** The coverage checks. */
export const coverage = coverageChecks('three-phase-commit', cite, {
  committed: {
    title: 'A transaction is committed',
    section: '7.5, three phase commit protocol',
    claim: 'A coordinator completes the pre-commit phase and commits.',
    note: 'committed',
  },
  'taken-over': {
    title: 'A new coordinator is elected',
    section: '7.5, termination protocol',
    claim: 'A participant becomes coordinator after a timeout and starts the termination protocol.',
    note: 'taken-over',
  },
  blocked: {
    title: 'A server is blocked',
    section: '7.5, majority termination protocol',
    claim: 'A node cannot form a commit or abort quorum from the nodes that it can reach.',
    note: 'blocked',
  },
});
