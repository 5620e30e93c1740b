import {
  type ClusterView,
  type Condition,
  type EmittedNote,
  type Fate,
  type Micros,
  type NodeId,
  type NoteReader,
  type OperationRecord,
  readNotes,
  say,
} from '../../../kit/internal.ts';
import { staleReadFate } from '../../families/stores/fates.ts';
import { OVERWRITTEN, reachOf, serversWhere, tenseOfLoss } from '../../families/stores/reach.ts';
import { ownSuccessorsOf } from '../../families/stores/spread.ts';
import { type Entry, formatEntry, hadSeen, isSameUpdate } from '../algorithm/database.ts';
import type { Site } from '../algorithm/site.ts';
import type { note } from './notes.ts';

/** Returns the recent notes with these IDs. */
export const notesIn: NoteReader<Site, typeof note> = readNotes;

/** Returns the running sites that store an update. */
export const holdersOf = (cluster: ClusterView<Site>, entry: Entry): readonly NodeId[] =>
  cluster.where(({ entries }) => entries.some((each) => isSameUpdate(each, entry)));

/** Returns the cycle in which a site took a step, counted from an earlier time. */
export const cycleSince = (
  startMicros: Micros,
  { atMicros, server }: EmittedNote<Site, unknown>,
): number => {
  const { cycleLength, cycles } = server.self.parameters;
  return cycles === 'synchronous'
    ? Math.floor(atMicros / cycleLength) - Math.floor(startMicros / cycleLength)
    : Math.ceil((atMicros - startMicros) / cycleLength);
};

/** Says how far a write has spread, or why a read missed one. */
export const fate = (request: OperationRecord, cluster: ClusterView<Site>): Fate | null => {
  if (request.operation.kind === 'get')
    return staleReadFate(
      request,
      cluster,
      say`${{ server: request.answeredBy ?? '' }} answers from its own copy alone.`,
    );
  // Each retry at another site makes an entry of its own. An earlier one can be on disk while the latest is not.
  const attempts = notesIn(cluster, 'write', 'write-certificate')
    .filter(({ operation }) => operation === request.id)
    .map(({ data }) => data.entry);
  const entry = attempts.findLast((each) => holdersOf(cluster, each).length > 0) ?? attempts.at(-1);
  if (entry === undefined) return null;
  const subject =
    entry.value === null
      ? say`Your deletion of ${{ key: entry.key }}`
      : say`Your write ${{ write: formatEntry(entry) }}`;
  const value = `${entry.site} ${entry.timestamp}`;
  const nodes = holdersOf(cluster, entry);
  const stores = ({ entries }: Site): boolean => entries.some((each) => isSameUpdate(each, entry));
  const holders = serversWhere(cluster, stores);
  const ownIds = ownSuccessorsOf(request, cluster).map(({ id }) => id);
  const isOwnSuccessor = (other: Entry): boolean =>
    other.timestamp > entry.timestamp &&
    notesIn(cluster, 'write', 'write-certificate').some(
      ({ data, operation }) =>
        ownIds.some((id) => id === operation) && isSameUpdate(data.entry, other),
    );
  const defeat = notesIn(cluster, 'overwrite-concurrent', 'overwrite-tied').find(
    ({ data }) => isSameUpdate(data.loser, entry) && !isOwnSuccessor(data.winner),
  );
  if (nodes.length === 0 && defeat) {
    const cause = `${hadSeen(entry, defeat.data.winner) ? 'an older' : 'a concurrent'} write has overwritten it`;
    return {
      kind: 'lost',
      effect: 'discarded',
      label: 'Discarded',
      holders,
      value,
      cause,
      ...say`${subject} ${request.outcome === 'ok' ? 'was acknowledged, but' : 'was not acknowledged, and'} ${tenseOfLoss(cluster, holders)} discarded: ${cause}.`,
    };
  }
  const replaces = (other: Entry): boolean =>
    other.key === entry.key &&
    !isSameUpdate(other, entry) &&
    (hadSeen(other, entry) || isOwnSuccessor(other));
  const isOverwritten =
    nodes.length === 0 &&
    notesIn(cluster, 'write', 'write-certificate').some(({ data }) => replaces(data.entry));
  // A site needs no death certificate for a key that it does not store.
  const missing = serversWhere(
    cluster,
    (site) =>
      !stores(site) &&
      !site.entries.some(replaces) &&
      (entry.value !== null || site.entries.some(({ key }) => key === entry.key)),
  );
  const isPurged = entry.value === null && holders.length + missing.length === 0 && !isOverwritten;
  // Being replaced by a write that has seen it is no news, so it does not change the kind.
  return {
    kind: 'stored',
    ...reachOf(cluster, 'Replicated', holders, missing),
    ...(isOverwritten && OVERWRITTEN),
    ...(isPurged && { effect: 'done', label: 'Deleted', holders: null }),
    nodes,
    value,
    ...say`${subject} is at ${nodes.length === cluster.running.length ? 'all' : say`${{ count: nodes.length }} of the`} ${{ total: cluster.running.length }} running sites${isOverwritten ? ', because a later write has overwritten it' : ''}.`,
  };
};

/** Says whether the running sites have converged. */
export const condition = ({ running, world }: ClusterView<Site>): Condition | null => {
  const value = new Set(running.map(({ state }) => state.database.checksum)).size;
  if (value === 0) return null;
  if (value === 1)
    return {
      kind: 'converged',
      label: 'Converged',
      harm: null,
      isImplied: true,
      text: 'All running sites have the same data. Each accepts reads and writes alone, without a quorum.',
    };
  return {
    kind: 'diverged',
    label: 'Replicas differ',
    harm: 'divergence',
    value,
    ...say`The sites hold ${{ count: value }} different versions of the database${world.cutLinks().length > 0 ? ', and gossip cannot cross a cut link' : ''}.`,
  };
};
