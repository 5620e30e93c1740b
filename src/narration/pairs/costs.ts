import { operationCosts } from '../../check/metrics/messages-per-operation.ts';
import { formatCount } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros, MicrosRange } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { longestExtraDelayMicros } from '../../sim/scenario/round-trip.ts';
import {
  defaultDiskMicros,
  defaultLinkSettings,
  type Scenario,
} from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { usualMessageDelayOf } from '../cluster/delay.ts';
import type { NarratedOutcome } from '../model/outcome.ts';
import type { RequestWaitBreakdown } from '../waits/request-wait.ts';
import { traceRequestWait } from '../waits/trace-wait.ts';

/** A request's messages are counted for this many events after its reply. */
const MAX_LATER_EVENTS = 5_000;

/**
 * Counts a request's message delays and its messages between servers so far, in the same way as the tables of measured
 * costs.
 */
export const describeRequestMessageCost = (
  run: Run,
  request: OperationRecord,
): { readonly delays: string; readonly messages: string } => {
  const { completedByEvent, invokedByEvent, outcome } = request;
  const end = Math.min(run.eventCount, (completedByEvent ?? run.eventCount) + MAX_LATER_EVENTS);
  const [cost] = operationCosts(run.records.between(invokedByEvent, end), [request]);
  const count = cost?.betweenServers ?? 0;
  // Messages that a timer sends, as in gossip, cannot be traced to a request.
  const amount =
    count === 0 && outcome === 'ok' ? 'Only background messages' : formatCount(count, 'message');
  return {
    delays: cost?.messageDelays ? formatCount(cost.messageDelays, 'message delay') : '',
    messages: `${amount} between servers`,
  };
};

const electionCounts = new WeakMap<
  NarratedOutcome,
  { readonly end: number; readonly count: number }
>();

/** Counts the messages between servers from an action to an election, and those that announce the result. Heartbeats and clients' requests are left out. */
export const countElectionMessages = (
  run: Run,
  fromEvent: number,
  election: NarratedOutcome,
): number => {
  const { eventCount, events, protocol, records, scenario } = run;
  // Allow extra time after the election, because its announcement may go round a ring, and wait at a crashed server.
  const end = Math.min(
    eventCount,
    events.countUntil(election.atMicros + 4 * scenario.nodes * usualMessageDelayOf(scenario)),
  );
  const cached = electionCounts.get(election);
  if (cached?.end === end) return cached.count;
  let count = 0;
  for (const { index, kind, sent } of records.between(fromEvent, end))
    count += sent.filter(({ from, message, operation, to }) => {
      if (operation !== null || !isServerId(from) || !isServerId(to)) return false;
      const { family, isRoutine = family === 'heartbeat' } = protocol.describeMessage(message);
      // Do not count retransmissions of data after the election. A new leader keeps sending its log to a server that it
      // cannot reach.
      return !isRoutine && !(family === 'data' && kind === 'timer' && index > election.event);
    }).length;
  electionCounts.set(election, { end, count });
  return count;
};

const widthOf = ([least, most]: MicrosRange): Micros => most - least;

/** Returns by how much the delay of one message can vary. It has no bound with reordering or a long-tailed distribution. */
const jitterOf = ({ network, regions, script }: Scenario): Micros => {
  const changes = script.flatMap(({ intervention: each }) =>
    each.kind === 'setLink' ? each.settings : [],
  );
  if (
    [network ?? {}, ...changes].some(
      ({ reordering = 0, spread = 'even' }) => reordering > 0 || spread !== 'even',
    )
  )
    return Number.POSITIVE_INFINITY;
  const usual = regions?.latencyMicros.flat() ?? [
    { ...defaultLinkSettings, ...network }.latencyMicros,
  ];
  return (
    longestExtraDelayMicros(script) +
    Math.max(
      ...[...usual, ...changes.map(({ latencyMicros = [0, 0] as const }) => latencyMicros)].map(
        widthOf,
      ),
    )
  );
};

/**
 * Returns by how much a wait can vary through the random times of the messages and disk writes on its critical path.
 */
const marginOf = ({ scenario }: Run, { messageDelays, steps }: RequestWaitBreakdown): Micros =>
  messageDelays * jitterOf(scenario) +
  steps.filter(({ kind }) => kind === 'disk').length *
    widthOf(scenario.diskMicros ?? defaultDiskMicros);

const hasHadFault = ({ interventions }: Run, { micros, request }: RequestWaitBreakdown): boolean =>
  interventions.some(
    ({ atMicros, entry }) =>
      entry.intervention.kind !== 'operation' &&
      atMicros > 0 &&
      atMicros <= request.invokedAtMicros + micros,
  );

const designOf = ({ protocol, scenario }: Run): unknown => [
  protocol.id,
  parametersOf(protocol, scenario),
  scenario.rulesOff,
  scenario.changes,
];

/**
 * Returns the part of a wait without faults that may be due to the seed: everything except the messages and disk writes
 * of the last attempt.
 */
const chanceOf = ({ steps }: RequestWaitBreakdown): Micros => {
  const attempt = steps.findLastIndex(({ kind, node }) => kind === 'client' && isServerId(node));
  return steps
    .filter(({ kind }, index) => index < attempt || !['client', 'servers', 'disk'].includes(kind))
    .reduce((sum, { fromMicros, toMicros }) => sum + toMicros - fromMicros, 0);
};

/** Two times that are closer than this may be printed as the same value. */
const RESOLUTION_MICROS = 1_000;

/** Whether two clusters' replies to a request differ in time by more than chance could explain. */
export const differsInReplyLatency = (
  runs: readonly Run[],
  requests: readonly (OperationRecord | undefined)[],
): boolean => {
  const [fast, slow] = runs
    .flatMap((run, side) => {
      const request = requests[side];
      const wait = request?.outcome === 'ok' && traceRequestWait(run, request.id);
      return wait ? { run, wait } : [];
    })
    .sort((one, other) => one.wait.micros - other.wait.micros);
  if (fast === undefined || slow === undefined) return false;
  const isHealthy = !hasHadFault(slow.run, slow.wait);
  // Without a fault, a difference between two clusters of one design is chance. The seed also chooses leaders and
  // coordinators, so their paths can have different lengths.
  if (isHealthy && isSameValue(designOf(fast.run), designOf(slow.run))) return false;
  const extraMicros = slow.wait.micros - fast.wait.micros - (isHealthy ? chanceOf(slow.wait) : 0);
  return extraMicros > Math.max(marginOf(fast.run, fast.wait), RESOLUTION_MICROS);
};
