import { type LogEntry, lastEntries, logsOf } from '../../../../narration/cluster.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { Protocol } from '../../../../sim/protocol/protocol.ts';
import type { WorldView } from '../../../../sim/protocol/world-view.ts';

/** A Byzantine primary can put different writes at one index in one epoch. */
type Identity = Pick<LogEntry, 'epoch' | 'index'> & { readonly id?: string };

/** A server's log and reachability, used to count an entry's replicas. */
export interface LogHolder {
  readonly id: NodeId;
  /** Whether it is up or paused. */
  readonly isLive: boolean;
  /** Whether its link to the inspected node works in both directions. */
  readonly isReached: boolean;
  readonly log: readonly Identity[];
}

/** An uncommitted entry's replica count, and whether it can reach a quorum. */
export interface Replication {
  readonly holders: number;
  readonly total: number;
  readonly canCommit: boolean;
}

/** Returns every server's log and its reachability from one node. */
export const logHolders = (
  world: WorldView,
  protocol: Protocol,
  from: NodeId,
): readonly LogHolder[] =>
  world.nodeIds
    .map((id) => world.node(id))
    .filter(({ kind, status }) => kind === 'server' && status !== 'removed')
    .map(({ id, status, state }) => ({
      id,
      isLive: status !== 'down',
      isReached:
        status === 'up' && (id === from || !(world.isCut(from, id) || world.isCut(id, from))),
      log: lastEntries(logsOf(protocol, state)[0]),
    }));

/**
 * Counts the live servers that store an entry. It cannot commit if neither they nor the reachable
 * servers form a quorum.
 */
export const replicationOf = (
  cell: Identity,
  holders: readonly LogHolder[],
  describePart: Protocol['describePart'],
): Replication => {
  const total = holders.length;
  const holds = ({ isLive, log }: LogHolder) =>
    isLive &&
    log.some(
      ({ id, index, epoch }) => id === cell.id && index === cell.index && epoch === cell.epoch,
    );
  const count = holders.filter(holds).length;
  const reached = holders.filter(({ isReached }) => isReached).length;
  return {
    holders: count,
    total,
    canCommit: [count, reached].some((size) => describePart(size, total).able !== false),
  };
};
