import { clusterMembersOf, connectedComponents, cutLinksOf } from '../../../narration/cluster.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { WorldView } from '../../../sim/protocol/world-view.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { InterventionKind } from '../../../sim/scenario/intervention.ts';
import type { CutOffGroups } from './model.ts';

/**
 * The kinds of action that get no column, because the diagram's arrows and boxes already show them. Actions on a single
 * message get none either.
 */
const UNNAMED: readonly InterventionKind[] = ['operation', 'hold', 'release'];

/**
 * Returns the groups of servers that cannot reach the largest group. Each group includes the clients that can reach
 * only that group.
 */
export const findCutOffGroups = (world: WorldView): CutOffGroups => {
  const members = clusterMembersOf(world);
  return connectedComponents(members, cutLinksOf(world, members))
    .toSorted((a, b) => b.servers.length - a.servers.length)
    .slice(1)
    .map(({ clients, servers }) => [...servers, ...clients]);
};

/** Returns whether an event is a fault or a repair that gets a column. */
export const isFaultWithColumn = (run: Run, event: EventRecord): boolean => {
  if (event.kind !== 'intervention' || event.skipped !== undefined) return false;
  const action = event.entry.intervention;
  if (action.kind !== 'partition') return !('message' in action || UNNAMED.includes(action.kind));
  // Skip a partition that changes nothing. The page repeats the current partition in order to put a new client on its
  // larger side.
  const before = findCutOffGroups(run.fork(event.index));
  return before.length === 0 || !isSameValue(before, findCutOffGroups(run.fork(event.index + 1)));
};
