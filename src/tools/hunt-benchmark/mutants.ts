/** A past bug, reintroduced by overriding one constant in a protocol's source. */
export interface ReintroducedBug {
  /** The protocol's ID, a slash, and a name for the bug. */
  readonly id: string;
  /** A `const` declared exactly once in the protocol's folder, in any file. */
  readonly constant: string;
  /** Source text for its value. */
  readonly value: string;
  readonly violates: 'safety' | 'liveness';
}

const mutant =
  (violates: ReintroducedBug['violates']) =>
  (id: string, constant: string, value: string): ReintroducedBug => ({
    id,
    constant,
    value,
    violates,
  });
const safety = mutant('safety');
const liveness = mutant('liveness');

/** Past bugs that violate a checked property and that one constant can reintroduce. */
export const MUTANTS: readonly ReintroducedBug[] = [
  safety('multi-paxos/deposed-leader-continues', 'isDeposed', 'false'),
  safety('multi-paxos/lease-outlives-configuration', 'coversConfiguration', 'true'),
  safety('multi-paxos/lease-read-before-recovery', 'hasRecovered', 'true'),
  safety('multi-paxos/lease-granted-twice', 'isLeaseTaken', 'false'),
  liveness('chain-replication/version-query-not-retried', 'isDue', '() => false'),
  safety('primary-backup/stale-snapshot-installed', 'isStale', 'false'),
  safety('pbft/sequence-number-reused', 'isBelowCheckpoint', 'false'),
  safety('pbft/stale-read-after-restart', 'lastPrepared', '() => 0'),
  safety('pbft/tentative-replies-across-views', 'namesView', 'false'),
  liveness('pbft/checkpoint-votes-not-resent', 'isCheckpointOverdue', 'false'),
  liveness('pbft/waits-for-executed-request', 'coversWaiting', 'false'),
  liveness('pbft/no-timer-after-restart', 'isPending', 'false'),
  liveness('pbft/commits-not-resent', 'isViewShortHanded', 'false'),
  safety('raft/uncommitted-change-acknowledged', 'isCommitted', 'true'),
  safety(
    'raft/stale-snapshot-acknowledged',
    'lastIncludedIndex',
    'event.message.snapshot.lastIncludedIndex',
  ),
];
