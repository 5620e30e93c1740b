/**
 * Corrects a request's fate (what has become of it) for slow disks. A protocol reads the fate from its servers' memory,
 * which is then ahead of what they have stored.
 */

import { formatServers } from '../../kit/presentation/words.ts';
import { formatUserWrite } from '../../protocols/families/stores/fates.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import { withoutSlowWrites } from '../../sim/protocol/slow-disks.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import { worldWithoutUnsavedSteps } from '../lookahead/saved-world.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { isRequestLostOrDiscarded, type RequestResult } from '../model/result.ts';

/** Returns the cluster without the steps that slow disks are still writing, or null if there are none. */
export const clusterViewWithoutPendingWrites = (
  cluster: ClusterView<never>,
): ClusterView<never> | null => {
  if (!cluster.servers.some(({ slowWrites }) => slowWrites)) return null;
  const world = worldWithoutUnsavedSteps(cluster.world, withoutSlowWrites);
  const servers = cluster.servers.map((each) =>
    each.slowWrites ? { ...each, state: world.node(each.id).state.context as never } : each,
  );
  const running = servers.filter(({ status }) => status === 'up');
  const where: ClusterView<never>['where'] = (test) =>
    running.filter(({ state }) => test(state)).map(({ id }) => id);
  return { ...cluster, world, servers, running, where };
};

const holdersOf = ({ result: { holders } }: RequestFateClaim): readonly NodeId[] =>
  holders ? [...holders.running, ...holders.crashed] : [];

const withoutHolders = (result: RequestResult, ids: readonly NodeId[]): RequestResult => ({
  ...result,
  holders: result.holders && {
    ...result.holders,
    running: result.holders.running.filter((id) => !ids.includes(id)),
  },
});

const describeWriters = (writers: readonly NodeId[]): string =>
  `${formatServers(writers, 'is', 'are')} still writing it to disk`;

/**
 * Returns the fate “Being written” for an unanswered request. Judged from the disks alone, without the copies in
 * memory, the protocol would call it discarded.
 */
const toBeingWritten = (fate: RequestFateClaim, writers: readonly NodeId[]): RequestFateClaim => {
  const { request, result, writes } = fate;
  const label = 'Being written';
  const subject = updatesOneKey(request) ? formatUserWrite(request) : 'Your request';
  const holders = holdersOf(fate).filter((id) => !writers.includes(id));
  const stored =
    holders.length > 0 ? `stored on ${formatServers(holders)}, and` : 'not stored yet:';
  const reply = request.outcome === 'unknown' ? ` ${request.client} has given up waiting.` : '';
  return {
    source: 'plain',
    kind: 'being-written',
    label,
    value: request.id,
    request,
    ...(writes && { writes }),
    text: `${subject} is ${stored} ${describeWriters(writers)}.${reply}`,
    result: { ...withoutHolders(result, writers), effect: 'pending', label, missing: [] },
  };
};

/**
 * Corrects a fate so that a server counts as a holder only once the write is on its disk, and the write counts as done
 * only if the disks show that. A lost or discarded request keeps its holders, which serve it from memory until they
 * learn of the loss.
 * @param stored the same request's fate in `clusterViewWithoutPendingWrites`
 */
export const withoutPendingWrites = (
  fate: RequestFateClaim,
  stored: RequestFateClaim,
): RequestFateClaim => {
  const { request, result } = fate;
  if (isRead(request.operation.kind) || isRequestLostOrDiscarded(result)) return fate;
  const writers = holdersOf(fate).filter((id) => !holdersOf(stored).includes(id));
  const isUnanswered = request.outcome === 'open' || request.outcome === 'unknown';
  const isSame = stored.result.effect === result.effect;
  // Only an unanswered request can be undecided. An acknowledgement is final, whatever a lagging disk says.
  const isUndecided = !isSame && isUnanswered && stored.result.effect === 'pending';
  if (writers.length === 0) return isUndecided ? { ...stored, isFromDisks: true } : fate;
  if ((isSame || isUndecided) && holdersOf(stored).length > 0)
    return { ...stored, isFromDisks: true, text: `${stored.text} ${describeWriters(writers)}.` };
  return isUnanswered ? toBeingWritten(fate, writers) : fate;
};
