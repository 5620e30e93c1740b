import type { Operation } from '../../../kit/internal.ts';
import {
  defineChangeableNotes,
  formatCount,
  formatList,
  type NodeId,
  type RequestId,
} from '../../../kit/internal.ts';
import {
  clientValues,
  type Dot,
  digestOf,
  formatDot,
  formatItem,
  type Item,
} from '../algorithm/versions.ts';

interface Copy {
  readonly key: string;
  readonly item: Item;
}
export interface Write extends Copy {
  readonly request: RequestId;
  readonly client: NodeId;
  readonly dot: Dot;
}
/** A request as its coordinator tracks it. */
export interface PendingRequest {
  readonly request: RequestId;
  readonly operation: Extract<Operation, { readonly key: string }>;
  readonly phase: 'forward' | 'read' | 'write';
  readonly asked: Fallbacks['fallbacks'];
  readonly answered: ReadonlyMap<NodeId, unknown>;
  readonly item: Item;
}
/** The replies to a request so far. */
export interface Quorum extends Copy {
  readonly pending: PendingRequest;
  readonly request: RequestId;
  readonly client: NodeId;
  readonly replied: readonly NodeId[];
  readonly needed: number;
  readonly isRead: boolean;
}
interface Forward {
  readonly client: NodeId;
  readonly key: string;
  readonly to: NodeId;
}
interface Hinted extends Copy {
  readonly homes: readonly NodeId[];
}
interface Servers {
  readonly servers: readonly NodeId[];
}
interface Repair extends Servers {
  readonly key: string;
}
interface Fallbacks {
  readonly self: NodeId;
  readonly missing: readonly NodeId[];
  readonly fallbacks: readonly { readonly server: NodeId; readonly hintFor: NodeId | null }[];
}
interface Received {
  readonly from: NodeId;
  readonly copies: readonly Copy[];
}

const formatCopy = ({ item, key }: Copy): string => formatItem(key, item);
const formatVersions = ({ item }: Copy): string =>
  `versions = {${digestOf(item).replaceAll(' ', ', ')}}`;
const formatQuorum = ({ isRead, needed, replied: { length } }: Quorum): string =>
  `${length} ${length < needed ? '<' : '≥'} ${isRead ? 'R' : 'W'} = ${needed}`;
const formatStale = ({ servers }: Servers): string => `stale = {${servers.join(', ')}}`;

/** Formats fallback nodes as `n4 in place of n2`. */
export const formatFallbacks = ({ fallbacks, self }: Fallbacks): string =>
  formatList(
    fallbacks.map(({ hintFor, server }) => {
      const name = server === self ? 'itself' : server;
      return hintFor === null ? `${name} again` : `${name} in place of ${hintFor}`;
    }),
  );

/** Emits one of the protocol's notes. */
export const note = defineChangeableNotes({
  forward: {
    section: 'section 4.5',
    text: ({ client, key, to }: Forward) =>
      `forwards ${client}’s write to ${to}, because only a replica of ${key} may coordinate it`,
    values: ({ to }: Forward) => `first reachable target = ${to}`,
  },
  'recognise-retry': { values: formatVersions },
  'create-version': {
    section: 'section 4.4',
    text: (write: Write) =>
      `creates version ${formatDot(write.dot)} and stores ${clientValues(write.item).length > 1 ? 'the siblings ' : ''}${formatCopy(write)}`,
    values: formatVersions,
  },
  'discard-write': {
    rule: 'dynamo/stamp-after-seen',
    outcome: 'refused',
    label: 'write discarded',
    text: (write: Write) =>
      `discards ${write.client}’s write, because ${formatCopy(write)} has a higher timestamp`,
    values: formatVersions,
    callout: 'Lower timestamp loses',
  },
  'siblings-settled': {
    section: 'section 4.4',
    outcome: 'converged',
    label: ({ key }: Write) => `${key} reconciled`,
    text: ({ client, key, replaced }: Write & { readonly replaced: number }) =>
      `replaces ${formatCount(replaced, 'sibling')} of ${key} with the version that ${client} reconciled`,
    values: formatVersions,
  },
  'store-copy': { values: formatVersions },
  'hint-kept': {
    rule: 'dynamo/stand-in',
    section: 'section 4.6',
    outcome: 'committed',
    label: ({ homes }: Hinted) => `hint for ${homes.join(', ')}`,
    text: (hint: Hinted) =>
      `stores ${formatCopy(hint)} with a hint for the unreachable ${formatList(hint.homes)}`,
    values: ({ homes }: Hinted) => `home = ${homes.join(', ')}`,
  },
  'await-quorum': { values: formatQuorum },
  acknowledge: {
    quorum: ['writeAck'],
    section: 'section 4.5',
    text: (write: Quorum) =>
      `acknowledges ${write.client}’s write: ${formatList(write.replied)} stored ${formatCopy(write)}`,
    fact: (write: Quorum) =>
      `acknowledges ${write.client}’s write ${formatCopy(write)}, counting ${formatList(write.replied)}`,
    values: formatQuorum,
  },
  'return-value': {
    quorum: ['readReply'],
    section: 'section 4.5',
    text: (read: Quorum) =>
      `returns ${formatCopy(read)} to ${read.client} after reading from ${formatList(read.replied)}`,
    values: formatQuorum,
  },
  'siblings-read': {
    quorum: ['readReply'],
    section: 'section 4.4',
    outcome: 'diverged',
    label: (read: Quorum) => `siblings ${formatCopy(read)}`,
    text: (read: Quorum) => `returns the siblings ${formatCopy(read)} to ${read.client}`,
    values: (read: Quorum) => `${formatQuorum(read)}, ${formatVersions(read)}`,
    callout: 'Concurrent versions',
  },
  'repair-first': {
    section: 'section 5',
    outcome: 'recovered',
    label: ({ key }: Repair & Pick<Quorum, 'pending'>) => `read repair of ${key}`,
    text: ({ key, servers }: Repair) =>
      `repairs the stale copy of ${key} on ${formatList(servers)} before replying`,
    values: formatStale,
  },
  'read-repaired': {
    section: 'section 5',
    outcome: 'recovered',
    label: ({ key }: Repair) => `read repair of ${key}`,
    text: ({ key, servers }: Repair) =>
      `performs read repair on ${formatList(servers)}, whose ${servers.length > 1 ? `copies of ${key} were` : `copy of ${key} was`} stale`,
    values: formatStale,
  },
  'forward-timed-out': {
    section: 'section 4.8.3',
    outcome: 'suspected',
    label: ({ servers }: Servers) => `${servers.join(', ')} unreachable`,
    text: ({ servers }: Servers) =>
      `has no reply to the write that it forwarded, and treats ${formatList(servers)} as unreachable`,
  },
  'ask-other-replicas': {
    section: 'section 4.5',
    text: ({ servers }: Servers) =>
      `also asks ${formatList(servers)}, because fewer than R replicas replied in time`,
  },
  'try-fallbacks': {
    rule: 'dynamo/stand-in',
    outcome: 'suspected',
    label: ({ missing }: Fallbacks) => `${missing.join(', ')} unreachable`,
    text: (data: Fallbacks) => `times out and tries ${formatFallbacks(data)}`,
    values: ({ missing }: Fallbacks) => `missing = {${missing.join(', ')}}`,
    callout: 'Sloppy quorum',
  },
  abandon: {
    section: 'section 5',
    outcome: 'blocked',
    label: ({ isRead }: Quorum) => `no ${isRead ? 'read' : 'write'} quorum`,
    text: ({ client, isRead, needed, replied }: Quorum) =>
      `abandons ${client}’s ${isRead ? 'read' : 'write'}, which has ${replied.length} of the ${formatCount(needed, 'reply', 'replies')} that it needs`,
    values: formatQuorum,
  },
  'hint-delivered': {
    section: 'section 4.6',
    outcome: 'recovered',
    label: (copy: Copy) => `${formatCopy(copy)} handed off`,
    text: (copy: Copy & { readonly from: NodeId }) =>
      `receives ${formatCopy(copy)} from ${copy.from} by hinted handoff`,
    values: formatVersions,
  },
  'delete-hint': { values: formatVersions },
  'trees-differ': {
    values: ({ level, count }: { readonly level: number; readonly count: number }) =>
      `${count} at level ${level}`,
  },
  synchronise: {
    rule: 'dynamo/anti-entropy',
    text: ({ copies, from }: Received) =>
      `receives ${formatList(copies.map(formatCopy))} from ${from} by anti-entropy`,
  },
  'expire-tombstones': {
    section: 'Cassandra, tombstones',
    text: ({ keys }: { readonly keys: readonly string[] }) =>
      `discards the expired tombstone of ${formatList(keys)}`,
  },
});
