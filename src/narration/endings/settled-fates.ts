import type { OperationId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { storedCopiesOf } from '../cluster/copies.ts';
import type { RequestFateClaim } from '../model/claim.ts';

interface Cached {
  readonly eventCount: number;
  readonly revision: number;
  readonly basis: unknown;
  readonly fates: Map<OperationId, RequestFateClaim>;
}

const cache = new WeakMap<Run, Cached>();

/**
 * Returns a cache key that changes whenever a settled request's result may change: at an action, another request or its
 * reply, or a change to a server's data.
 */
const basisOf = (
  { eventCount, interventions, protocol, world }: Run,
  cluster: ClusterView,
): unknown => [
  interventions.findLastIndex(({ index }) => index < eventCount),
  cluster.requests.map(({ completedByEvent }) => completedByEvent),
  cluster.servers.map(({ id, status }) => [
    status,
    storedCopiesOf(protocol, world.node(id).state).copies,
  ]),
];

/**
 * Returns the cache of settled requests' fates (results) for `requestFatesOf` to use and extend. It is emptied if the fates
 * may no longer be true at the moment shown.
 */
export const settledRequestFatesOf = (
  run: Run,
  cluster: ClusterView,
): Map<OperationId, RequestFateClaim> => {
  const { eventCount, records } = run;
  const last = cache.get(run);
  const basis = basisOf(run, cluster);
  const isValid =
    last !== undefined &&
    last.eventCount <= Math.min(eventCount, records.keptSince(last.revision)) &&
    isSameValue(last.basis, basis);
  const fates = isValid ? last.fates : new Map<OperationId, RequestFateClaim>();
  cache.set(run, { eventCount, revision: records.revision, basis, fates });
  return fates;
};
