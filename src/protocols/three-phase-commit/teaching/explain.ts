import {
  formatList,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { cellsOfLog } from '../../families/commit/log.ts';
import { type Read, readStyle } from '../../families/commit/reads.ts';
import { describeShard } from '../../families/commit/replicas.ts';
import { describeShardedSide } from '../../families/commit/sides.ts';
import {
  formatTransactionOutcome,
  operationOf,
  requestOf,
  shardLabel,
  type TransactionId,
  writesText,
} from '../../families/commit/transactions.ts';
import {
  type Message,
  type PendingTransaction,
  quorumSizes,
  type Site,
} from '../algorithm/state.ts';
import { threePhaseNode } from '../algorithm/three-phase-commit.ts';
import { cite, rules } from '../paper.ts';
import { stateIn } from './transaction-state.ts';
import { repliesNeeded, repliesReceived, sitesInRound } from './why-not.ts';

const numberOf = (transaction: TransactionId): number => requestOf(transaction).sequence;

const isLeading = ({ round }: PendingTransaction): boolean =>
  round !== null && round.phase !== 'inquiring';

const roleOf = ({ log, open, role }: Site): string => {
  const entries = [...open.values()];
  if (entries.some(({ isBlocked }) => isBlocked)) return 'Blocked';
  if (entries.some(isLeading)) return 'Coordinator';
  // An idle site shows its last decision.
  if (role === 'idle' && log.last?.kind === 'commit') return 'Committed';
  if (role === 'idle' && log.last?.kind === 'abort') return 'Aborted';
  return role.charAt(0).toUpperCase() + role.slice(1);
};

const meterLabels = {
  voting: 'votes for',
  asking: 'states for',
  moving: 'ACKs for',
  inquiring: 'recovered for',
} as const;

const beliefOf = ({ open }: Site): string => {
  const [entry] = open.values();
  if (entry === undefined) return 'has no active transaction';
  const { hasRestarted, isBlocked, sites, state, transaction, view } = entry;
  const name = operationOf(transaction);
  if (isBlocked) return `is ${state} in ${name}, and blocked`;
  if (isLeading(entry)) return `coordinates ${name}, and is ${state}`;
  if (hasRestarted) return `was ${state} in ${name} when it crashed and needs the decision`;
  return `is ${state} in ${name}, and waits for ${sites[view % sites.length]}`;
};

/** Returns a site's state in one transaction, in the words of an initial state. */
const loggedStateOf = (site: Site, transaction: string | undefined): string => {
  const state = transaction === undefined ? 'initial' : stateIn(site, transaction);
  return state === 'uncertain' ? 'prepared' : state;
};

/** Describes a site for the stage and inspector. Sites are shards, not replicas. */
export const describeNode = (state: NodeState) => {
  const site = threePhaseNode.of(state);
  const { log, open, self, servers, values } = site;
  const entries = [...open.values()];
  const current = (
    entries.find(({ isBlocked }) => isBlocked) ??
    entries.find((each) => each.state === site.role) ??
    entries[0] ??
    log.last
  )?.transaction;
  const locked = entries.flatMap(({ writes }) => writes.map(({ key }) => `${key} locked`));
  const coordinated = entries.filter(({ round }) => round !== null);
  return nodeDescription({
    role: roleOf(site),
    ...describeShard(site, values, locked, entries.some(isLeading)),
    ...(entries.length === 0 ? {} : { tone: 'active' as const }),
    belief: beliefOf(site),
    log: cellsOfLog(site),
    quorums: coordinated.map((entry) => ({
      label: `${meterLabels[entry.round?.phase ?? 'asking']} ${operationOf(entry.transaction)}`,
      have: repliesReceived(entry),
      needed: repliesNeeded(site, entry),
      total: sitesInRound(site, entry).length,
      of: sitesInRound(site, entry),
      isChecklist: repliesNeeded(site, entry) === sitesInRound(site, entry).length,
    })),
    fields: {
      'holds keys': `${shardLabel(self.id, servers)} (first letter)`,
      transaction: current === undefined ? 'none' : operationOf(current),
      state: loggedStateOf(site, current),
      open:
        entries
          .map(
            (entry) =>
              `${operationOf(entry.transaction)}, ${entry.state}, on ${formatList(entry.sites)}`,
          )
          .join('; ') || 'none',
      'locks held': formatList(locked) || 'none',
    },
  });
};

/** Labels a message for the stage and the figures. */
export const describeMessage = messageDescriber<Message | Read>(
  {
    read: readStyle,
    prepare: ({ writes }) => ['vote', `VOTE-REQ ${writesText(writes)}`],
    yesVote: () => ['acknowledgement', 'YES'],
    noVote: () => ['refusal', 'NO'],
    preCommit: () => ['data', 'PRE-COMMIT'],
    preAbort: () => ['refusal', 'PRE-ABORT'],
    acknowledgement: ({ state }) => ['acknowledgement', `ACK ${state}`],
    commit: () => ['commit', 'COMMIT'],
    abort: () => ['refusal', 'ABORT'],
    elected: () => ['vote', 'UR-ELECTED'],
    stateRequest: () => ['vote', 'STATE-REQ'],
    stateReport: ({ state }) => ['acknowledgement', `STATE ${state}`],
    inquiry: () => ['vote', 'DECISION-REQ'],
    returned: ({ state }) => ['refusal', `RECOVERED ${state}`],
  },
  (message) => (message.type === 'read' ? null : numberOf(message.transaction)),
  { reply: formatTransactionOutcome },
);

/** Describes what one side of a partition can decide. */
export const describePart: Protocol['describePart'] = (size, total, live = [], _rulesOff, keys) => {
  if (size === total) return { text: 'can commit', brief: 'can commit', able: true };
  const servers = live.map(threePhaseNode.of);
  const present = servers.map(({ self }) => self.id);
  const [first] = servers;
  // A quorum is counted among the transaction's sites, not among all servers.
  const lacksQuorum = ({ sites }: PendingTransaction): boolean =>
    first?.self.parameters.termination !== 'sites' &&
    sites.filter((id) => present.includes(id)).length < quorumSizes(sites.length).abortable;
  const blocked = servers
    .flatMap(({ open }) => [...open.values()])
    .filter((each) => each.isBlocked || (each.round?.phase !== 'voting' && lacksQuorum(each)));
  return describeShardedSide(
    { present, blocked, shards: first?.servers, refuses: first?.self.parameters.refuses },
    keys,
  );
};

/** Narrates an event from its notes. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: ({ after }) => {
    const open = [...(threePhaseNode.read(after)?.open.keys() ?? [])].map(operationOf);
    return {
      text: `restarts and finds ${formatList(open) || 'no transaction'} undecided in its log`,
      citation: cite('7.5, recovery'),
    };
  },
});
