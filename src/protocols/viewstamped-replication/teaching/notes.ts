import {
  defineNotes,
  formatCount,
  formatList,
  formatReplies,
  type NodeId,
} from '../../../kit/internal.ts';
import { type Entry, formatEntry } from '../algorithm/state.ts';

interface Logged {
  readonly entry: Entry;
  readonly opNumber: number;
}
interface ViewChange {
  readonly view: number;
  readonly primary: NodeId;
}
/** A committed operation, and the replicas known to have logged it. */
export interface Commit extends Logged {
  readonly loggedBy: readonly NodeId[];
}
interface Selection {
  readonly offeredBy: readonly NodeId[];
  readonly id: NodeId;
  readonly view: number;
  readonly source: NodeId;
  readonly lastNormalView: number;
  readonly opNumber: number;
}
interface Gap {
  readonly opNumber: number;
  readonly length: number;
}

const briefly = ({ entry }: { readonly entry: Entry }): string =>
  'members' in entry ? 'new group' : formatEntry(entry);

const commit = {
  rule: 'viewstamped-replication/wait-for-quorum',
  text: ({ entry, opNumber }: Commit) =>
    `commits and executes operation ${opNumber} (${formatEntry(entry)})`,
  values: formatReplies,
} as const;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  // Normal operation.
  redirect: {},
  'refuse-after-reconfiguration': {
    rule: 'viewstamped-replication/stop-at-reconfiguration',
    outcome: 'refused',
    label: (data: { entry: Entry }) => `${briefly(data)} refused`,
    text: ({ entry }: { entry: Entry }) =>
      `refuses ${formatEntry(entry)}: the reconfiguration is the last request of this epoch`,
    callout: 'The epoch is ending',
  },
  prepare: {
    section: '§4.1',
    text: ({ entry, opNumber }: Logged) =>
      `logs ${formatEntry(entry)} as operation ${opNumber} and sends PREPARE`,
    values: ({ opNumber }: Logged) => `op-number = ${opNumber}`,
  },
  'prepare-ok': {
    section: '§4.1',
    text: ({ opNumber }: { opNumber: number }) =>
      `logs operation ${opNumber} and replies PREPAREOK`,
    values: ({ opNumber }: { opNumber: number }) => `op-number = ${opNumber}`,
  },
  'detect-gap': {
    rule: 'viewstamped-replication/prepare-in-order',
    text: ({ length }: Gap) => `lacks operation ${length + 1} and asks the primary for it`,
    values: ({ length, opNumber }: Gap) => `${opNumber} > ${length}`,
  },
  'learn-commit': {
    section: '§4.1',
    text: ({ commitNumber }: { commitNumber: number }) =>
      `learns that operation ${commitNumber} is committed and executes it`,
  },
  commit: {
    ...commit,
    quorum: ['prepareOk'],
    outcome: 'committed',
    label: ({ update }: { update: Entry }) => `${briefly({ entry: update })} committed`,
  },
  // A read changes nothing, so committing it is not an outcome.
  'commit-read': { ...commit, quorum: ['prepareOk'] },

  // View changes.
  'suspect-primary': {
    section: '§4.2',
    outcome: 'suspected',
    label: ({ suspect }: { suspect: NodeId }) => `${suspect} suspected`,
    text: ({ primary, suspect, view }: ViewChange & { suspect: NodeId }) =>
      `times out waiting for ${suspect} and starts the change to view ${view}, whose primary is ${primary}`,
  },
  'start-view-change': {
    section: '§4.2',
    text: ({ primary, view }: ViewChange) =>
      `starts the change to view ${view}, whose primary is ${primary}`,
    values: ({ view }: ViewChange) => `view = ${view}`,
  },
  'count-start-view-change': { values: formatReplies },
  'do-view-change': {
    section: '§4.2',
    text: ({ primary }: { primary: NodeId }) => `sends its log to ${primary} in DOVIEWCHANGE`,
  },
  'count-do-view-change': { values: formatReplies },
  'view-started': {
    quorum: ['doViewChange'],
    rule: 'viewstamped-replication/latest-normal-view',
    outcome: 'elected',
    label: ({ id }: Selection) => `${id} is primary`,
    text: ({ id, source, view }: Selection) =>
      `becomes the primary of view ${view} and starts it with ${source === id ? 'its own' : `${source}’s`} log`,
    values: ({ lastNormalView, opNumber, source }: Selection) =>
      `${source}: (${lastNormalView}, ${opNumber})`,
  },
  'adopt-view': {
    section: '§4.2',
    text: ({ from, view }: { from: NodeId; view: number }) =>
      `adopts ${from}’s log and becomes a backup in view ${view}`,
  },
  discard: {
    section: '§4.2',
    important: true,
    text: ({ entry, opNumber }: Logged) =>
      `discards ${formatEntry(entry)}, because the log of the new view does not have it as operation ${opNumber}`,
    callout: 'Not in the new view',
  },

  // Recovery.
  'start-recovery': {
    rule: 'viewstamped-replication/recover-first',
    text: 'has lost its log, so it sends RECOVERY and joins no quorum until it has recovered',
  },
  'ignore-old-nonce': {
    rule: 'viewstamped-replication/fresh-nonce',
    text: 'ignores a response to an earlier recovery',
    values: ({ expected, nonce }: { nonce: number; expected: number }) => `${nonce} ≠ ${expected}`,
  },
  recovered: {
    section: '§4.3',
    outcome: 'recovered',
    text: ({ length, view }: { length: number; view: number }) =>
      `recovers ${formatCount(length, 'operation')} from the primary of view ${view}`,
    values: formatReplies,
  },

  // State transfer.
  'missed-view': {
    rule: 'viewstamped-replication/keep-log-until-new-state',
    text: ({ truncates, view }: { view: number; truncates: boolean }) =>
      `missed the start of view ${view}, so it ${truncates ? 'truncates its log and ' : ''}sends GETSTATE`,
  },
  'state-transferred': {
    section: '§5.2',
    text: ({ count, from }: { count: number; from: NodeId }) =>
      `catches up with ${formatCount(count, 'operation')} from ${from}`,
  },
  'primary-deposed': {
    section: '§5.2',
    outcome: 'aborted',
    label: ({ id }: { id: NodeId }) => `${id} steps down`,
    text: ({ view }: { view: number }) =>
      `learns that view ${view} has started without it, so it stops acting as primary and sends GETSTATE`,
    callout: ({ view }: { view: number }) => `Sees view ${view}`,
  },

  // Reconfiguration.
  'epoch-started': {
    section: '§7.1',
    important: true,
    text: ({ epoch, members }: { epoch: number; members: readonly NodeId[] }) =>
      `moves to epoch ${epoch}, whose members are ${formatList(members)}`,
  },
  retire: {
    section: '§7.1',
    important: true,
    text: 'can be shut down: a quorum of the new group has the log',
    values: formatReplies,
  },
});
