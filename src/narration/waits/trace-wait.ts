import type { OperationRecord } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { sum } from '../../sim/data/arithmetic.ts';
import { isServerId, type OperationId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { findCriticalPath } from './critical-path.ts';
import { findOutagesAndElections } from './lane-events.ts';
import { findCriticalPathQuorums } from './path-quorums.ts';
import { type RequestWaitBreakdown, WAIT_CATEGORIES } from './request-wait.ts';
import { findSecondRegionArrival } from './spread.ts';
import { listMessagesDuringWait } from './wait-messages.ts';
import { clientCrashMicrosOf, waitMicrosOf } from './wait-time.ts';

const statusOf = (run: Run, request: OperationRecord): RequestWaitBreakdown['status'] => {
  if (request.outcome !== 'open') return request.outcome === 'unknown' ? 'gave-up' : 'answered';
  return clientCrashMicrosOf(run, request) === undefined ? 'waiting' : 'crashed';
};

const trace = (run: Run, request: OperationRecord): Traced => {
  const path = findCriticalPath(run, request);
  const { origin, steps } = path;
  const quorums = findCriticalPathQuorums(run, request, path.events);
  const listed = listMessagesDuringWait(run, request, path, quorums);
  const { messages } = listed;
  const { spread, finalEventCount: spreadEventCount } = findSecondRegionArrival(run, request);
  const finalEventCount = Math.max(listed.finalEventCount, spreadEventCount);
  const lastEvent = request.completedByEvent ?? Math.min(run.eventCount, finalEventCount) - 1;
  const endEvent = Math.max(lastEvent + 1, listed.lastEvent + 1, spread ? spreadEventCount : 0);
  const laneEvents = findOutagesAndElections(run, request, endEvent);
  const involved = [
    ...messages
      .toSorted((one, other) => other.progress - one.progress || one.toMicros - other.toMicros)
      .flatMap(({ from, to }) => [from, to]),
    ...steps.map(({ node }) => node),
    ...(spread ? [spread.message?.from ?? spread.node, spread.node] : []),
    ...laneEvents.skips.map(({ server }) => server),
    ...[...laneEvents.elections, ...laneEvents.outages].map(({ node }) => node).filter(isServerId),
  ];
  const ids = new Set([request.client, ...involved.filter((id) => !isServerId(id)), ...involved]);
  const wait: RequestWaitBreakdown = {
    request,
    status: statusOf(run, request),
    micros: waitMicrosOf(run, request),
    steps,
    parts: WAIT_CATEGORIES.map((kind) => ({
      kind,
      micros: sum(steps.map((step) => (step.kind === kind ? step.toMicros - step.fromMicros : 0))),
    })).filter(({ micros }) => micros > 0),
    messageDelays: steps.filter((step) => 'message' in step).length,
    origin,
    messages,
    quorums: quorums.map(({ atMicros, counts, members, node }) => ({
      node,
      atMicros,
      members,
      counts,
    })),
    ...laneEvents,
    spread,
    nodes: [...ids].map((id) => ({
      id,
      region: regionNameOf(run.scenario.regions, id) ?? null,
    })),
  };
  return { wait, finalEventCount, revision: run.records.revision };
};

/** A cached wait. It no longer changes once the run has `finalEventCount` events. */
interface Traced {
  readonly wait: RequestWaitBreakdown;
  readonly finalEventCount: number;
  readonly revision: number;
}

/**
 * Caches each request's wait. Views ask for it after every event, and a long run would otherwise have to replay the
 * request each time.
 */
const cache = new WeakMap<OperationRecord, Traced>();

/** Returns what a request's client waited for, as of the run's position. Null if the request has not been sent by then. */
export const traceRequestWait = (run: Run, id: OperationId): RequestWaitBreakdown | null => {
  const { eventCount, operations, records } = run;
  const [request] = operationsAfter(
    operations.filter((each) => each.id === id),
    eventCount,
  );
  if (request === undefined) return null;
  const known = cache.get(request);
  if (known && Math.min(eventCount, records.keptSince(known.revision)) >= known.finalEventCount)
    return request.outcome === 'open'
      ? { ...known.wait, status: statusOf(run, request), micros: waitMicrosOf(run, request) }
      : known.wait;
  const traced = trace(run, request);
  cache.set(request, traced);
  return traced.wait;
};
