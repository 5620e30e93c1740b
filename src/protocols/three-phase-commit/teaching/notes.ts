import {
  defineNotes,
  formatList,
  formatReplies,
  formatWithVerb,
  inNodeOrder,
  type NodeId,
} from '../../../kit/internal.ts';
import {
  type About,
  nameOf,
  outcome,
  type Refusal,
  reasonOf,
} from '../../families/commit/note-parts.ts';
import type { Decision } from '../../families/commit/transactions.ts';
import type { Round, SiteState } from '../algorithm/state.ts';

const normal = { section: '7.5, three phase commit protocol' };
const timeouts = { section: '7.5, timeout actions' };
const termination = { section: '7.5, termination protocol' };
const majority = { section: '7.5, majority termination protocol' };

interface Sites extends About {
  readonly sites: readonly NodeId[];
}
interface Decided extends About {
  readonly decision: Decision;
  readonly from: NodeId;
}
interface Reported extends About {
  readonly states: Round['states'];
}
interface Election extends About {
  readonly view: number;
  /** The coordinator that failed; null if it is this site. */
  readonly last: NodeId | null;
  readonly next: NodeId;
}
interface Attempt extends About {
  readonly target: Round['target'];
  readonly latest: number;
}

const formatStates = ({ states }: Reported): string =>
  [...states].map(([site, state]) => `${site} ${state}`).join(', ');

const sitesAre = ({ states }: Reported, state: SiteState): string => {
  const sites = [...states].flatMap(([site, each]) => (each === state ? [site] : []));
  return `${formatWithVerb(inNodeOrder(sites), 'is', 'are')} ${state}`;
};

const aborts = {
  ...outcome('aborted'),
  text: (data: Refusal) => `aborts ${nameOf(data)}: ${reasonOf(data)}`,
  values: reasonOf,
};

const learnsDecision = {
  ...normal,
  text: (data: Decided) =>
    `${data.decision}s ${nameOf(data)} on learning the decision from ${data.from}`,
};

const isBlocked = {
  ...majority,
  text: (data: Reported & Sites) =>
    `is blocked on ${nameOf(data)}: the states of ${data.states.size} of ${data.sites.length} nodes allow no quorum`,
  values: formatStates,
};

const decidesAfterTotalFailure = (decision: Decision) => ({
  section: '7.5, recovery, total failure',
  text: (data: About) =>
    `${decision}s ${nameOf(data)}: every node has recovered from a total failure`,
  values: formatStates,
});

const asksAfterRestart = {
  rule: 'three-phase-commit/returned-stay-out',
  text: (data: Sites) =>
    `restarted undecided and asks ${formatList(data.sites)} for the decision on ${nameOf(data)}`,
};

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'abort-without-vote': {
    ...normal,
    ...aborts,
    text: (data: Refusal) => `aborts ${nameOf(data)} without a vote: ${reasonOf(data)}`,
  },
  'commit-locally': {
    ...normal,
    ...outcome('committed'),
    text: (data: About) => `stores every key of ${nameOf(data)} and commits it locally`,
  },
  'request-votes': {
    ...normal,
    text: (data: Sites) => `coordinates ${nameOf(data)} and asks ${formatList(data.sites)} to vote`,
  },
  'vote-no': {
    ...normal,
    text: (data: Refusal) => `votes no on ${nameOf(data)}: ${reasonOf(data)}`,
    values: reasonOf,
  },
  'vote-yes': {
    rule: 'three-phase-commit/force-vote',
    text: (data: About) => `votes yes on ${nameOf(data)} and becomes uncertain`,
  },
  'await-votes': { values: formatReplies },
  'pre-commit': {
    quorum: ['yesVote'],
    rule: 'three-phase-commit/pre-commit-first',
    text: (data: About) => `sends PRE-COMMIT for ${nameOf(data)}: every vote was yes`,
  },
  'skip-pre-commit': {
    rule: 'three-phase-commit/pre-commit-first',
    ...outcome('committed'),
    text: (data: About) => `commits ${nameOf(data)} without a pre-commit phase`,
  },
  'abort-on-no': { rule: 'three-phase-commit/unanimous-yes', ...aborts },
  'ignore-old-coordinator': {
    rule: 'three-phase-commit/obey-own-coordinator',
    text: ({ from }: { readonly from: NodeId }) =>
      `ignores ${from}, which has been replaced as coordinator`,
    values: ({ current, view }: { readonly current: number; readonly view: number }) =>
      `${view} < ${current}`,
  },
  acknowledge: {
    ...normal,
    text: (data: About & { readonly state: SiteState }) =>
      `acknowledges that it is ${data.state} in ${nameOf(data)}`,
  },
  'await-acknowledgements': { values: formatReplies },
  committed: {
    ...normal,
    quorum: ['acknowledgement'],
    ...outcome('committed'),
    text: (data: Reported) => `commits ${nameOf(data)}: ${sitesAre(data, 'committable')}`,
    values: formatReplies,
  },
  aborted: {
    ...normal,
    ...outcome('aborted'),
    text: (data: Reported) => `aborts ${nameOf(data)}: ${sitesAre(data, 'abortable')}`,
    values: formatReplies,
  },
  'learn-decision': learnsDecision,
  unblock: { ...learnsDecision, ...outcome('recovered', 'unblocked') },
  'abort-on-missing-vote': { ...timeouts, ...aborts, callout: 'A vote is missing' },
  'abort-on-missing-ack': {
    ...timeouts,
    ...outcome('aborted'),
    text: (data: Sites) => `aborts ${nameOf(data)}: ${formatList(data.sites)} did not acknowledge`,
  },
  'commit-on-missing-ack': {
    ...timeouts,
    ...outcome('committed'),
    text: (data: Sites) =>
      `commits ${nameOf(data)} without ${formatList(data.sites)}: it treats a missing ACK as a crash`,
    callout: 'Silence means a crash',
  },
  'commit-alone': {
    ...timeouts,
    ...outcome('committed'),
    text: (data: About) => `times out while committable and commits ${nameOf(data)} unilaterally`,
  },
  'abort-alone': {
    ...timeouts,
    ...outcome('aborted'),
    text: (data: About & { readonly state: SiteState }) =>
      `times out while ${data.state} and aborts ${nameOf(data)} unilaterally`,
  },
  elect: {
    ...termination,
    text: (data: Election) =>
      data.last === null
        ? `cannot decide ${nameOf(data)} and elects ${data.next}`
        : `times out waiting for ${data.last} in ${nameOf(data)} and elects ${data.next}`,
    values: ({ next, view }: Election) => `sites[${view}] = ${next}`,
  },
  'taken-over': {
    ...termination,
    outcome: 'elected',
    text: (data: Sites) =>
      `becomes coordinator of ${nameOf(data)}${data.sites.length === 0 ? ', with no other participant left' : ` and sends STATE-REQ to ${formatList(data.sites)}`}`,
  },
  'report-state': { values: ({ state }: { readonly state: SiteState }) => `state = ${state}` },
  'await-states': { values: formatStates },
  'report-decision': {
    ...termination,
    text: (data: Decided) => `tells ${data.from} to ${data.decision} ${nameOf(data)}`,
  },
  'abort-before-voting': {
    ...termination,
    ...outcome('aborted'),
    text: (data: Decided) => `has not voted on ${nameOf(data)}, aborts it and tells ${data.from}`,
  },
  'all-uncertain': {
    section: `${termination.section}, TR3`,
    ...outcome('aborted'),
    text: (data: Reported) =>
      `aborts ${nameOf(data)}: ${sitesAre(data, 'uncertain')}, so it concludes that no node has committed`,
    values: formatStates,
    callout: 'All are uncertain',
  },
  'some-committable': {
    section: `${termination.section}, TR4`,
    important: true,
    text: (data: Reported) =>
      `proceeds to commit ${nameOf(data)}: ${sitesAre(data, 'committable')}, so every vote was yes`,
    values: formatStates,
  },
  'commit-quorum': {
    ...majority,
    important: true,
    text: (data: About) => `proceeds to commit ${nameOf(data)}: a commit quorum is possible`,
    values: formatReplies,
  },
  'abort-quorum': {
    ...majority,
    important: true,
    text: (data: About) => `proceeds to abort ${nameOf(data)}: an abort quorum is possible`,
    values: formatReplies,
  },
  blocked: { ...isBlocked, ...outcome('blocked'), callout: 'No quorum' },
  'still-blocked': isBlocked,
  'follow-attempt': {
    rule: 'three-phase-commit/latest-attempt',
    important: true,
    text: ({ latest, target, ...data }: Attempt) =>
      `proceeds to ${target === 'committable' ? 'commit' : 'abort'} ${nameOf(data)}: ${latest < 0 ? 'no earlier attempt was reported' : `the latest attempt left servers ${target}`}`,
    values: ({ latest }: Attempt) => `latest = ${latest}`,
  },
  inquire: asksAfterRestart,
  'inquiry-failed': {
    ...asksAfterRestart,
    ...outcome('blocked'),
    callout: 'Restarted, cannot decide',
  },
  'report-restarted': {},
  'await-restarts': { values: formatReplies },
  'commit-after-total-failure': { ...decidesAfterTotalFailure('commit'), ...outcome('committed') },
  'abort-after-total-failure': { ...decidesAfterTotalFailure('abort'), ...outcome('aborted') },
});
