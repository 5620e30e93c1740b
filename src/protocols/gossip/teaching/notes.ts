import { defineNotes, formatTruncatedList, type NodeId } from '../../../kit/internal.ts';
import { pathOf } from '../../families/epidemic/merkle.ts';
import {
  type Entry,
  formatChecksum,
  formatEntry,
  formatShortEntry,
  formatTimestamps,
  formatUpdate,
  hadSeen,
  isLater,
} from '../algorithm/database.ts';

interface Write {
  readonly entry: Entry;
  readonly isRumour: boolean;
}
interface Conflict {
  readonly winner: Entry;
  readonly loser: Entry;
}
interface Received {
  readonly entries: readonly Entry[];
  readonly from: NodeId | null;
}
interface ColdRumour {
  readonly entry: Entry;
  readonly isBlind: boolean;
  readonly k: number;
}
interface Checksums {
  readonly theirs: number;
  readonly mine: number;
}
/** The nodes of one level of a Merkle tree that differ from a partner's. */
interface TreeDifference {
  readonly partner: NodeId;
  readonly level: number;
  readonly differing: readonly number[];
}

/** The maximum number of updates that a sentence lists. */
const MAX_LISTED = 3;

const formatEntries = ({ entries }: Received): string =>
  formatTruncatedList(entries.map(formatEntry), MAX_LISTED);
const formatStamp = ({ site, timestamp }: Entry): string => `(${timestamp / 1_000} ms, ${site})`;
const compareStamps = ({ loser, winner }: Conflict): string =>
  `${formatStamp(winner)} ${isLater(winner, loser) ? '>' : '<'} ${formatStamp(loser)}`;
const formatPaths = ({ differing, level }: TreeDifference): string =>
  differing.map((index) => pathOf(level, index)).join(', ');

const write = {
  text: ({ entry, isRumour }: Write) =>
    `writes ${formatEntry(entry)}${isRumour ? ' and starts spreading it' : ''}`,
  values: ({ entry }: Write) => `t = ${formatStamp(entry)}`,
};
const lostWrite = {
  outcome: 'aborted',
  label: ({ loser }: Conflict) => `${formatShortEntry(loser)} discarded`,
  values: compareStamps,
} as const;
const overwrites = ({ loser, winner }: Conflict): string =>
  `overwrites ${formatUpdate(loser)} with the ${hadSeen(loser, winner) ? 'older' : 'concurrent'} ${formatUpdate(winner)}`;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  write: { ...write, section: '§1.1' },
  'write-certificate': { ...write, section: '§2' },
  'discard-write': {
    ...lostWrite,
    rule: 'gossip/last-writer-wins',
    text: ({ loser, winner }: Conflict) =>
      `discards the new write ${formatEntry(loser)}: ${formatUpdate(winner)} has a higher timestamp, ${formatTimestamps(winner, loser)}`,
    callout: 'Lower timestamp loses',
  },
  'remove-without-certificate': {
    rule: 'gossip/death-certificates',
    important: true,
    text: ({ key }: Entry) => `removes ${key} and leaves no death certificate`,
  },
  'overwrite-concurrent': {
    ...lostWrite,
    rule: 'gossip/last-writer-wins',
    text: (conflict: Conflict) =>
      isLater(conflict.winner, conflict.loser)
        ? `${overwrites(conflict)}: its timestamp is higher, ${formatTimestamps(conflict.winner, conflict.loser)}`
        : `${overwrites(conflict)}: it arrived last`,
    callout: ({ loser, winner }: Conflict) =>
      isLater(winner, loser) ? 'Last writer wins' : 'Last arrival wins',
  },
  'overwrite-tied': {
    ...lostWrite,
    rule: 'gossip/ties-by-site',
    text: (conflict: Conflict) =>
      `${overwrites(conflict)}: the timestamps are equal, so the higher site ID wins`,
    callout: 'Higher site ID wins',
  },
  'receive-rumour': {
    section: '§1.4',
    text: (data: Received) => `receives ${formatEntries(data)} from ${data.from} as a rumour`,
    values: formatEntries,
  },
  'receive-by-anti-entropy': {
    section: '§1.3',
    outcome: 'recovered',
    label: ({ entries }: Received) =>
      `${formatTruncatedList(entries.map(formatShortEntry), 1)} spreads`,
    text: (data: Received) => `receives ${formatEntries(data)} from ${data.from} by anti-entropy`,
    values: formatEntries,
  },
  'await-boundary': { text: 'is between two synchronous cycles and waits for the next' },
  'lose-interest': {
    text: ({ entry, isBlind }: ColdRumour) =>
      `stops spreading ${formatEntry(entry)}${isBlind ? ' without feedback' : ', because its partners already had it'}`,
    values: ({ entry, k }: ColdRumour) => `r = ${formatShortEntry(entry)}, k = ${k}`,
  },
  'expire-certificate': {
    rule: 'gossip/death-certificates',
    outcome: 'aborted',
    label: ({ key }: Entry) => `${key}=✝ expired`,
    text: (entry: Entry) => `discards ${formatEntry(entry)}, which has expired`,
    values: (entry: Entry) => `t = ${formatStamp(entry)}`,
  },
  'checksums-differ': {
    values: ({ mine, theirs }: Checksums) => `${formatChecksum(theirs)} ≠ ${formatChecksum(mine)}`,
  },
  'descend-tree': {
    text: (data: TreeDifference) =>
      `finds that its Merkle tree differs from ${data.partner}’s at ${formatPaths(data)} and sends the child hashes`,
    values: (data: TreeDifference) => `differing = {${formatPaths(data)}}`,
  },
  'exchange-leaves': {
    text: (data: TreeDifference & { readonly leaves: number }) =>
      `exchanges ${data.differing.length} of ${data.leaves} Merkle leaves with ${data.partner}: ${formatPaths(data)}`,
    values: (data: TreeDifference) => `differing = {${formatPaths(data)}}`,
  },
});
