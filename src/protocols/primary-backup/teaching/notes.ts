import {
  defineNotes,
  formatList,
  type NodeId,
  type OperationResult,
  resultText,
} from '../../../kit/internal.ts';
import { type Entry, entriesText, entryText } from '../algorithm/log.ts';
import type { Metadata } from '../algorithm/state.ts';
import { electionSection, inSyncSection, replicationSection } from '../paper.ts';

export interface Entries {
  readonly entries: readonly Entry[];
}
interface From {
  readonly from: NodeId;
}
interface InEpoch {
  readonly epoch: number;
}
/** The transfer of a new entry to some backups. It is `awaited` if their fetches are open. */
export interface Transfer {
  readonly backups: readonly NodeId[];
  readonly transfer: 'now' | 'batched' | 'pulled' | 'awaited';
}
type Executed = Entries & Transfer;
interface Committed extends Entries {
  readonly index: number;
  /** The acknowledgements needed; null if a commit waits for the ISR. */
  readonly needed: number | null;
}
interface Votes extends InEpoch {
  readonly votes: number;
  readonly majority: number;
  readonly total: number;
}
export interface LogEnds extends From {
  readonly lastEpoch: number;
  readonly lastIndex: number;
  readonly ownEpoch: number;
  readonly ownIndex: number;
}
interface Superseded extends InEpoch {
  readonly newer: number;
}

/** Labels the writes among some entries: `x=9`, `3 writes`. */
const labelWrites = ({ entries }: Entries): string => {
  const [first, ...others] = entries.filter(({ command }) => command !== null);
  if (first === undefined) return 'marker';
  return others.length === 0 ? entryText(first) : `${others.length + 1} writes`;
};

export const formatOpenFetches = ({ backups }: Transfer): string =>
  `whose ${backups.length === 1 ? 'fetch' : 'fetches'} it has held open`;

export const formatTransfer = (data: Transfer): string => {
  const { backups, transfer } = data;
  if (backups.length === 0) return 'stores it';
  if (transfer === 'pulled') return 'holds it for the backups to fetch';
  if (transfer === 'awaited')
    return `sends it to ${formatList(backups)}, ${formatOpenFetches(data)}`;
  return transfer === 'batched' ? 'queues it for shipping' : `ships it to ${formatList(backups)}`;
};

export const formatAcknowledgers = ({ needed }: Committed): string => {
  if (needed === null) return 'every in-sync replica';
  return needed === 1 ? 'one backup' : `${needed} backups`;
};

const formatVotes = ({ majority, total, votes }: Votes): string =>
  `${votes} of ${total} ${votes < majority ? '<' : '≥'} ${majority}`;

const compareLogs = ({ lastEpoch, lastIndex, ownEpoch, ownIndex }: LogEnds): string => {
  const isBehind = lastEpoch < ownEpoch || (lastEpoch === ownEpoch && lastIndex < ownIndex);
  return `(${lastEpoch}, ${lastIndex}) ${isBehind ? '<' : '≥'} (${ownEpoch}, ${ownIndex})`;
};

const formatBackupRead = ({
  keys,
  result,
}: {
  readonly keys: readonly string[];
  readonly result: OperationResult;
}): string =>
  `serves a read from its possibly stale backup copy: ${keys.join(', ')} is ${resultText(result)}`;

const replicaSetSection = 'MongoDB, Replica Set Elections';
const withoutPersistence = {
  section: 'Redis, Safety of replication when master has persistence turned off',
  important: true,
} as const;

const committed = {
  outcome: 'committed',
  label: (data: Entries) => `${labelWrites(data)} committed`,
} as const;

const commits = {
  rule: 'primary-backup/wait-for-backups',
  text: (data: Committed) =>
    `commits ${entriesText(data.entries) || `the log up to ${data.index}`}, acknowledged by ${formatAcknowledgers(data)}`,
  values: ({ index }: Committed) => `i = ${index}`,
};

const byController = { section: inSyncSection, important: true } as const;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  redirect: {},
  read: {},
  'read-at-backup': {
    rule: 'primary-backup/only-primary-serves',
    important: true,
    text: formatBackupRead,
  },
  'serve-backup-read': { section: 'PostgreSQL, Hot Standby', text: formatBackupRead },
  'recognise-retry': {
    rule: 'primary-backup/execute-once',
    text: ({ client, index }: { readonly client: NodeId; readonly index: number }) =>
      `recognises a retry from ${client}, already executed at index ${index}`,
  },
  'reject-write': {
    section: inSyncSection,
    outcome: 'refused',
    label: 'ISR too small',
    text: ({ client }: { readonly client: NodeId }) =>
      `rejects the write from ${client}: the ISR is below its minimum size`,
    values: ({ minInSync, size }: { readonly minInSync: number; readonly size: number }) =>
      `${size} < ${minInSync}`,
  },
  execute: {
    section: replicationSection,
    text: (data: Executed) => `executes ${entriesText(data.entries)} and ${formatTransfer(data)}`,
  },
  'execute-and-reply': {
    section: replicationSection,
    ...committed,
    text: (data: Executed) =>
      `executes ${entriesText(data.entries)}, ${formatTransfer(data)} and replies immediately`,
    callout: 'Waits for no backup',
  },
  commit: {
    quorum: ['acknowledge', 'fetch'],
    ...commits,
    ...committed,
  },
  'commit-marker': commits,
  'commit-first-marker': { quorum: ['acknowledge'], ...commits, important: true },
  store: {
    section: replicationSection,
    text: (data: Entries & From) => `stores ${entriesText(data.entries)} from ${data.from}`,
  },
  'fetch-gap': {
    values: ({
      length,
      previousIndex,
    }: {
      readonly length: number;
      readonly previousIndex: number;
    }) => `${previousIndex} > ${length}`,
  },
  'fetch-conflict': {
    values: ({ own, previousEpoch }: { readonly own: number; readonly previousEpoch: number }) =>
      `${own} ≠ ${previousEpoch}`,
  },
  discard: {
    rule: 'primary-backup/discard-on-return',
    important: true,
    text: (data: Entries & From & InEpoch) =>
      `discards ${entriesText(data.entries)} to match the log of ${data.from}, the primary of epoch ${data.epoch}`,
    callout: 'The newer epoch wins',
  },
  'send-snapshot': {
    text: ({ from, index }: From & { readonly index: number }) =>
      `sends ${from} a snapshot because index ${index} has been compacted`,
  },
  'install-snapshot': {
    section: 'PostgreSQL, Log-Shipping Standby Servers',
    important: true,
    text: ({ from, index }: From & { readonly index: number }) =>
      `installs a snapshot up to index ${index} from ${from}`,
  },
  'start-as-primary': {
    section: replicationSection,
    important: true,
    text: ({ epoch }: InEpoch) => `starts as the primary of epoch ${epoch}`,
  },
  'take-over': {
    section: 'Budhiraja et al., a simple protocol: the backup takes over when messages stop',
    outcome: 'elected',
    label: ({ self }: { readonly self: NodeId }) => `${self} takes over`,
    text: ({ awaited, epoch }: InEpoch & { readonly awaited: NodeId | null }) =>
      `times out waiting for ${awaited ?? 'a primary'} and takes over as the primary of epoch ${epoch}`,
  },
  'resume-empty': {
    ...withoutPersistence,
    text: ({ epoch }: InEpoch) =>
      `resumes as the primary of epoch ${epoch} with no data, under a new replication ID`,
  },
  resynchronise: {
    ...withoutPersistence,
    text: ({ from }: From) => `discards all its data, because ${from} has another replication ID`,
  },
  'start-pre-vote': {
    section: replicaSetSection,
    text: ({ epoch }: InEpoch) => `times out and asks for pre-votes, staying in epoch ${epoch}`,
  },
  'grant-pre-vote': {},
  'refuse-pre-vote': {
    section: replicaSetSection,
    text: ({ from, hasPrimary }: LogEnds & { readonly hasPrimary: boolean }) =>
      `refuses a pre-vote to ${from}, ${hasPrimary ? 'because the primary was recently active' : 'whose log is less up to date'}`,
  },
  'lose-quorum': {
    section: replicaSetSection,
    outcome: 'refused',
    label: ({ self }: { readonly self: NodeId }) => `${self} steps down`,
    text: ({ epoch }: InEpoch) =>
      `steps down as the primary of epoch ${epoch}, because no majority has answered in time`,
    values: formatVotes,
  },
  'start-election': {
    section: electionSection,
    important: true,
    text: ({ epoch, hasPreVotes }: InEpoch & { readonly hasPreVotes: boolean }) =>
      `${hasPreVotes ? 'wins the pre-vote' : 'times out'} and starts an election for epoch ${epoch}`,
  },
  'grant-vote': { values: compareLogs },
  'refuse-vote': {
    rule: 'primary-backup/most-complete-backup',
    text: ({ from }: From) => `refuses to vote for ${from}, whose log is less up to date`,
    values: compareLogs,
    callout: 'Its log is newer',
  },
  'refuse-old-epoch': {
    section: electionSection,
    text: ({ epoch, from, newer }: Superseded & From) =>
      `refuses to vote for ${from} in epoch ${epoch}, because it is already in epoch ${newer}`,
    values: ({ epoch, newer }: Superseded) => `${epoch} ≤ ${newer}`,
  },
  'await-votes': { values: formatVotes },
  'win-election': {
    quorum: ['vote'],
    section: electionSection,
    outcome: 'elected',
    text: ({ epoch, total, votes }: Votes) =>
      `wins the election for epoch ${epoch} with ${votes} of ${total} votes`,
    values: formatVotes,
  },
  'old-primary-refused': {
    rule: 'primary-backup/fencing',
    text: ({
      epoch,
      from,
      isHeartbeat,
      newer,
    }: Superseded & From & { readonly isHeartbeat: boolean }) =>
      `rejects ${isHeartbeat ? 'the heartbeat' : 'the entries'} from ${from}: epoch ${epoch} has been superseded by epoch ${newer}`,
    values: ({ epoch, newer }: Superseded) => `${epoch} < ${newer}`,
  },
  'step-down': {
    rule: 'primary-backup/fencing',
    outcome: 'refused',
    label: ({ self }: { readonly self: NodeId }) => `${self} steps down`,
    text: ({ epoch, newer, waiting }: Superseded & { readonly waiting: number }) => {
      const clients = waiting === 1 ? 'a waiting client' : `${waiting} waiting clients`;
      return `discovers epoch ${newer} and steps down as the primary of epoch ${epoch}${waiting === 0 ? '' : `, redirecting ${clients}`}`;
    },
    values: ({ epoch, newer }: Superseded) => `${newer} > ${epoch}`,
  },
  promoted: {
    section: 'PostgreSQL, Failover',
    outcome: 'elected',
    label: ({ self }: { readonly self: NodeId }) => `${self} promoted`,
    text: ({ epoch }: InEpoch) => `is promoted by the operator to primary of epoch ${epoch}`,
  },
  appointed: {
    ...byController,
    text: ({ epoch }: InEpoch) =>
      `becomes the primary of epoch ${epoch}, as the controller has decided`,
  },
  'propose-isr': {
    section: inSyncSection,
    text: ({ isr }: Pick<Metadata, 'isr'>) =>
      `asks the controller to change the ISR to ${formatList(isr)}`,
  },
  'change-isr': {
    ...byController,
    text: ({ isr }: Metadata) => `changes the ISR to ${formatList(isr)}`,
  },
  'shrink-isr': {
    ...byController,
    outcome: 'suspected',
    label: ({ isr }: Metadata) => `ISR: ${isr.join(' ')}`,
    text: ({ isr }: Metadata) => `shrinks the ISR to ${formatList(isr)}`,
  },
  'renew-epoch': {
    ...byController,
    text: ({ epoch, from }: InEpoch & From) => `starts epoch ${epoch} so that ${from} can resume`,
  },
  'elect-clean': {
    ...byController,
    outcome: 'elected',
    label: ({ primary }: Metadata) => `${primary} elected`,
    text: ({ epoch, primary }: Metadata) =>
      `elects ${primary} from the ISR as the primary of epoch ${epoch}`,
  },
  'elect-unclean': {
    ...byController,
    outcome: 'elected',
    label: ({ primary }: Metadata) => `${primary} elected`,
    text: ({ primary }: Metadata) => `elects ${primary} from outside the ISR: an unclean election`,
    callout: 'No live ISR member',
  },
  'elect-none': {
    ...byController,
    outcome: 'blocked',
    label: 'no primary',
    text: 'finds no live in-sync replica to elect',
  },
});
