import { defineNotes, formatCount, formatReplies, type NodeId } from '../../../kit/internal.ts';
import {
  formatChange,
  formatTransaction,
  formatZxid,
  type Transaction,
  type Zxid,
} from '../algorithm/history.ts';
import type { Vote } from '../algorithm/state.ts';

interface FromLeader {
  readonly from: NodeId;
  readonly epoch: number;
}
interface Promised {
  readonly epoch: number;
  readonly acceptedEpoch: number;
}
interface Self {
  readonly id: NodeId;
}

const formatVote = ({ epoch, leader, zxid }: Vote): string =>
  `(${epoch}, ${formatZxid(zxid)}, ${leader})`;

const stepsDown = {
  section: '§V',
  outcome: 'aborted',
  label: ({ id }: Self) => `${id} steps down`,
} as const;

/** Emits one of Zab's notes. */
export const note = defineNotes({
  // Election.
  'suspect-leader': {
    section: '§V',
    outcome: 'suspected',
    label: ({ leader }: { leader: NodeId }) => `${leader} suspected`,
    text: ({ leader }: { leader: NodeId }) =>
      `starts an election because it has not heard from ${leader}`,
  },
  'lose-quorum': {
    ...stepsDown,
    text: 'steps down and starts an election because no quorum follows it',
    values: formatReplies,
    callout: 'No quorum replies',
  },
  'see-later-epoch': {
    ...stepsDown,
    text: ({ epoch, from }: FromLeader) =>
      `steps down and starts an election because ${from} has promised the later epoch ${epoch}`,
    values: ({ acceptedEpoch, epoch }: Promised) => `${epoch} > ${acceptedEpoch}`,
    callout: ({ epoch }: FromLeader) => `Sees epoch ${epoch}`,
  },
  'find-leader': {
    section: '§V',
    text: ({ leader }: Vote) => `finds that ${leader} is already leading and connects to it`,
  },
  'change-vote': {
    rule: 'zab/epoch-before-zxid',
    text: ({ vote }: { vote: Vote }) =>
      `changes its vote to ${vote.leader}, which has epoch ${vote.epoch} and last zxid ${formatZxid(vote.zxid)}`,
    values: ({ before, vote }: { vote: Vote; before: Vote }) =>
      `${formatVote(vote)} > ${formatVote(before)}`,
  },
  'count-supporter': { values: formatReplies },
  lead: { section: '§V', text: 'is elected prospective leader' },
  follow: {
    section: '§V',
    text: ({ leader }: Vote) => `connects to the prospective leader ${leader}`,
  },

  // Discovery.
  'propose-epoch': {
    quorum: ['cepoch'],
    rule: 'zab/promise-epoch',
    text: ({ epoch }: { epoch: number }) =>
      `proposes epoch ${epoch}, which is later than any that its quorum has promised`,
    values: formatReplies,
  },
  'ignore-old-epoch': {
    rule: 'zab/promise-epoch',
    text: ({ acceptedEpoch, epoch }: Promised) =>
      `ignores epoch ${epoch}: it has promised epoch ${acceptedEpoch}`,
    values: ({ acceptedEpoch, epoch }: Promised) => `${epoch} < ${acceptedEpoch}`,
  },
  promise: {
    rule: 'zab/promise-epoch',
    text: ({ epoch, from }: FromLeader) =>
      `promises to ignore epochs before ${epoch} and sends its history to ${from}`,
    values: ({ epoch }: FromLeader) => `acceptedEpoch = ${epoch}`,
  },
  'select-history': {
    quorum: ['ackEpoch'],
    rule: 'zab/epoch-before-zxid',
    text: ({ zxid }: Vote) =>
      `selects the most recent history in its quorum, which ends at ${formatZxid(zxid)}`,
    values: formatVote,
  },

  // Synchronisation.
  truncated: {
    section: '§IV, synchronisation',
    important: true,
    text: ({ count, from }: { count: number; from: NodeId }) =>
      `discards ${formatCount(count, 'proposal')} that the new leader ${from} does not have (TRUNC)`,
    callout: 'Not in the leader’s history',
  },
  'caught-up': {
    section: '§IV, synchronisation',
    text: ({ count, from }: { count: number; from: NodeId }) =>
      `copies ${formatCount(count, 'transaction')} from ${from} (DIFF)`,
  },
  'accept-leader': {
    section: '§IV, synchronisation',
    text: ({ epoch, from }: FromLeader) => `accepts ${from} as the leader of epoch ${epoch}`,
  },
  established: {
    quorum: ['ackLeader'],
    section: '§IV, synchronisation',
    outcome: 'elected',
    text: ({ epoch }: { epoch: number }) =>
      `becomes the established leader of epoch ${epoch}: a quorum stores its history`,
    values: formatReplies,
  },

  // Broadcast.
  'start-broadcast': {},
  propose: {
    section: '§IV, broadcast',
    text: (transaction: Transaction) => `proposes ${formatTransaction(transaction)}`,
    values: formatTransaction,
  },
  'ignore-gap': {
    rule: 'zab/accept-in-order',
    text: 'ignores a proposal because an earlier one is missing',
    values: ({ after, length }: { after: number; length: number }) => `${after} > ${length}`,
  },
  acknowledge: {
    rule: 'zab/log-before-ack',
    text: (zxid: Zxid) => `logs and acknowledges ${formatZxid(zxid)}`,
  },
  commit: {
    quorum: ['ack'],
    section: '§IV, broadcast',
    outcome: 'committed',
    label: ({ last }: { last: Transaction }) => `${formatChange(last)} committed`,
    text: ({ last }: { last: Transaction }) =>
      `commits ${formatTransaction(last)}: a quorum has logged it`,
    values: formatReplies,
  },
  deliver: {
    section: '§IV, broadcast',
    text: (zxid: Zxid) => `delivers its history up to ${formatZxid(zxid)}`,
  },

  // Clients.
  'refuse-client': {
    rule: 'zab/check-client-zxid',
    outcome: 'refused',
    label: ({ client }: { client: NodeId }) => `refuses ${client}`,
    text: ({ client, seen }: { client: NodeId; seen: Zxid }) =>
      `refuses ${client}, which has already seen ${formatZxid(seen)}`,
    values: ({ own, seen }: { own: Zxid; seen: Zxid }) =>
      `${formatZxid(seen)} > ${formatZxid(own)}`,
    callout: ({ own }: { own: Zxid }) => `Delivered only ${formatZxid(own)}`,
  },
  forward: {},
  'serve-read': {
    section: 'ZooKeeper §4.4',
    text: ({ client, zxid }: { client: NodeId; zxid: Zxid }) =>
      `serves ${client}’s read from its own copy, as of ${formatZxid(zxid)}`,
  },
});
