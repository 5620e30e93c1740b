import {
  Connectivity,
  formatDuration,
  type Guarantee,
  holdsUnder,
  type Micros,
  type Monitor,
  type MonitorSetup,
  type MonitorWatch,
  type NodeId,
  type NodeState,
  nonByzantineFaults,
  type Property,
  type Terms,
  type Violation,
  violatedUnder,
  violation,
} from '../../../kit/internal.ts';
import { ClientHistory, type ClientWrite } from './client-history.ts';
import { LogIndex, type LogReader } from './log-index.ts';
import { formatWrite, type VersionedStore, type VersionedWrite } from './store.ts';

/** The clients of a causal store keep one token and never retry, as a second server would repeat the write. */
export const sessionClientSettings = { attempts: 1, tokens: 'session' } as const;

const holdsForSessions = (id: string): Guarantee => ({
  ...holdsUnder(id, nonByzantineFaults),
  clientSettings: sessionClientSettings,
});

/** Declares causal+ consistency, the session guarantees and a store's own properties. */
export const causalGuarantees = (own: readonly Monitor[]): readonly Guarantee[] => [
  ...own.map(({ id }) => holdsForSessions(id)),
  ...[
    'causal-convergence',
    'causal',
    'read-your-writes',
    'monotonic-reads',
    'monotonic-writes',
    'writes-follow-reads',
  ].map((id): Guarantee => ({ ...holdsForSessions(id), needsSession: true })),
  violatedUnder('linearizable', []),
];

/**
 * Creates a monitor that is violated if a server applies a write while one in its causal past is
 * missing. `requiredOn` names the servers that must by then have the dependencies on a key.
 */
export const causalVisibility = (
  property: Property,
  read: LogReader<VersionedWrite>,
  requiredOn: (key: string, node: NodeId, setup: MonitorSetup) => readonly NodeId[],
): Monitor => ({
  ...property,
  kind: 'always',
  watch: (setup) => {
    const history = new ClientHistory();
    const logs = new LogIndex(read);
    const checked = new Map<NodeId, Set<ClientWrite>>();
    const check = (node: NodeId, write: VersionedWrite): Violation | null => {
      const seen = checked.get(node) ?? new Set();
      checked.set(node, seen);
      const past = [...(history.writes.get(write.id)?.dependencies ?? [])];
      for (const cause of past) {
        if (seen.has(cause)) continue;
        const lacking = requiredOn(cause.key, node, setup).find(
          (id) => !logs.removed.has(id) && !logs.find(id, cause.id),
        );
        if (lacking !== undefined)
          return violation(
            [node, lacking],
            `${node} applied ${formatWrite(write)} before its dependency ${formatWrite(cause)} was applied on ${lacking}.`,
          );
        seen.add(cause);
        past.push(...cause.dependencies);
      }
      return null;
    };
    return (record) => {
      if (record.node === null) return null;
      if (record.kind === 'start') checked.clear();
      history.observe(record);
      for (const write of logs.observe(record)) {
        const found = check(record.node, write);
        if (found !== null) return found;
      }
      return null;
    };
  },
});

interface Propagation<Entry> extends Pick<Terms, 'patience' | 'within'> {
  readonly read: LogReader<Entry>;
  readonly format: (entry: Entry) => string;
  /** The servers that an entry must reach. Defaults to all. */
  readonly recipients?: (entry: Entry, setup: MonitorSetup) => readonly NodeId[];
  /** Whether progress is owed only while no server is down. */
  readonly needsAll?: true;
  /** The number of removed servers that `needsAll` disregards. */
  readonly maxRemoved?: (setup: MonitorSetup) => number;
  /** Whether `a` is older than `b`. Needed if an entry can be queued before it is in any log. */
  readonly isOlder?: (a: Entry, b: Entry) => boolean;
}

/**
 * Creates a monitor that is violated if an entry in one running server's log is missing from another's
 * after the deadline, although all running servers were connected throughout. An entry's deadline starts
 * once all older entries have arrived, because a backlog can be arbitrarily long.
 */
export const propagationLiveness = <Entry extends { readonly id: string }>(
  property: Property,
  { format, isOlder, maxRemoved, needsAll, patience, read, recipients, within }: Propagation<Entry>,
): Monitor => ({
  ...property,
  kind: 'always',
  isAboutTime: true,
  boundMicros: within,
  watch: (setup) => {
    const boundMicros = within(setup);
    const connectivity = new Connectivity(setup, patience(setup));
    const logs = new LogIndex(read);
    const appended: { readonly node: NodeId; readonly entry: Entry; readonly atMicros: Micros }[] =
      [];
    const lastArrivalMicros = new Map<string, Micros>();
    let group: readonly NodeId[] = [];
    let sinceMicros = 0;
    let firstConnectedEvent = Infinity;
    // Entries before `checked` have reached the current group, and those before `complete` every server.
    let checked = 0;
    let complete = 0;
    const connectedGroup = (): readonly NodeId[] => {
      const running = setup.nodes.filter((id) => connectivity.reachedBy(id).length > 0);
      const excused = Math.min(logs.removed.size, maxRemoved?.(setup) ?? 0);
      const size = needsAll ? setup.nodes.length - excused : running.length;
      return running.every((id) => connectivity.reachedBy(id).length === size) ? running : [];
    };
    const findOverdue = (cutoffMicros: Micros): Violation | null => {
      for (
        let next = appended[checked];
        next && Math.max(next.atMicros, sinceMicros) < cutoffMicros;
        next = appended[++checked]
      ) {
        const { entry, node } = next;
        if (!group.includes(node) || logs.find(node, entry.id) !== entry) continue;
        const lacking = (recipients?.(entry, setup) ?? group).find(
          (id) => group.includes(id) && !logs.find(id, entry.id),
        );
        if (lacking !== undefined) {
          const older = isOlder && appended.findLast((each) => isOlder(each.entry, entry));
          sinceMicros = Math.max(sinceMicros, older?.atMicros ?? 0);
          if (sinceMicros >= cutoffMicros) return null;
          return violation(
            [node, lacking],
            `${format(entry)} is in the log of ${node} but not of ${lacking} after ${formatDuration(boundMicros)}, although they are connected.`,
          );
        }
        sinceMicros = Math.max(sinceMicros, lastArrivalMicros.get(entry.id) ?? 0);
      }
      if (group.length === setup.nodes.length) complete = checked;
      return null;
    };
    const watch: MonitorWatch = (record) => {
      const { atMicros, index, node } = record;
      const found =
        atMicros - boundMicros > sinceMicros ? findOverdue(atMicros - boundMicros) : null;
      if (node !== null)
        for (const entry of logs.observe(record)) {
          appended.push({ node, entry, atMicros });
          lastArrivalMicros.set(entry.id, atMicros);
        }
      if (connectivity.observe(record) && connectedGroup().join() !== group.join()) {
        group = connectedGroup();
        sinceMicros = atMicros;
        checked = complete;
        if (group.length > 1) firstConnectedEvent = Math.min(firstConnectedEvent, index);
      }
      return found;
    };
    const uncheckedReason = (eventCount: number): string | null =>
      firstConnectedEvent < eventCount
        ? null
        : 'the servers have not had the timely links and disks that the deadline assumes';
    return Object.assign(watch, { uncheckedReason });
  },
});

/** Creates a monitor that is violated if two replicas that applied the same writes to a key store different values. */
export const strongConvergence = (
  property: Property,
  read: (state: NodeState | null) => Pick<VersionedStore, 'log' | 'store'> | null,
): Monitor => ({
  ...property,
  kind: 'always',
  watch: () => {
    const logs = new LogIndex(read);
    const stores = new Map<NodeId, VersionedStore['store']>();
    return (record) => {
      const { after, kind, node } = record;
      const applied = logs.observe(record);
      const store = applied.length > 0 || kind === 'start' ? read(after)?.store : undefined;
      if (node === null || store === undefined) return null;
      stores.set(node, store);
      for (const { key } of applied) {
        for (const [peer, theirs] of stores) {
          const [own, other] = [store.get(key), theirs.get(key)];
          if (
            own &&
            other &&
            own.id !== other.id &&
            logs.find(node, other.id) &&
            logs.find(peer, own.id)
          )
            return violation(
              [node, peer],
              `${node} keeps ${formatWrite(own)} and ${peer} keeps ${formatWrite(other)}, although each has applied both writes.`,
            );
        }
      }
      return null;
    };
  },
});

/** The deadline for a store that retransmits at the interval `resend`. */
export const retransmissionTerms: Pick<Terms, 'patience' | 'within'> = {
  within: ({ parameters }) => 25 * Number(parameters['resend']),
  patience: ({ parameters }) => Number(parameters['resend']),
};
