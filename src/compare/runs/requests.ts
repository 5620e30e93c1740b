import type { OperationCost } from '../../check/metrics/messages-per-operation.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { clientSettingsOf } from '../../sim/world/nodes.ts';
import { isWriteKind } from '../table/compared-protocol.ts';
import { type Frequencies, mergeTallies, tallyOf } from '../table/tally.ts';
import { type ColumnSetup, countWorkloadClients } from './setup.ts';

/** A value, and the time at which the run shows it. */
export interface NumberAt {
  readonly value: number;
  readonly atMicros: Micros;
}

/** A summary of the reads, or the writes, of one run. */
export interface RequestStats {
  readonly issued: number;
  readonly succeeded: number;
  /** The highest and the median latency. */
  readonly slowest: NumberAt | null;
  readonly typical: NumberAt | null;
  /** The longest outage after the fault. */
  readonly outage: NumberAt;
}

/** Histograms over successful requests. Latencies are rounded to 0.1 ms. */
export type RequestTallies = Readonly<
  Record<'latencies' | 'messages' | 'delays' | 'forcedWrites', Frequencies>
>;

/** Merges the histograms of several runs. */
export const mergeRequestTallies = (all: readonly RequestTallies[]): RequestTallies => ({
  latencies: mergeTallies(all.map(({ latencies }) => latencies)),
  messages: mergeTallies(all.map(({ messages }) => messages)),
  delays: mergeTallies(all.map(({ delays }) => delays)),
  forcedWrites: mergeTallies(all.map(({ forcedWrites }) => forcedWrites)),
});

const isSuccess = ({ outcome }: OperationRecord): boolean => outcome === 'ok';
const endOf = ({ completedAtMicros }: OperationRecord): Micros =>
  completedAtMicros ?? Number.POSITIVE_INFINITY;
const latencyOf = (record: OperationRecord): Micros => endOf(record) - record.invokedAtMicros;

const overlapMicros = (record: OperationRecord, from: Micros, until: Micros): Micros =>
  Math.min(endOf(record), until) - Math.max(record.invokedAtMicros, from);

/**
 * Finds the longest gap between successes in which most clients had a request fail or time out. Other gaps are
 * pauses in the workload, or one client looking for a working server.
 */
const longestOutage = (
  successes: readonly OperationRecord[],
  all: readonly OperationRecord[],
  { protocol, scenario, story }: ColumnSetup,
): NumberAt => {
  const { timeoutMicros } = clientSettingsOf(protocol, scenario);
  const stalled = all.filter((record) => !isSuccess(record) || latencyOf(record) >= timeoutMicros);
  const start = story.faultAtMicros ?? story.endsAtMicros / 2;
  const times = successes
    .map(endOf)
    .filter((time) => time > start && time < story.endsAtMicros)
    .sort((a, b) => a - b);
  let longest: NumberAt = { value: 0, atMicros: start };
  for (const [index, until] of [...times, story.endsAtMicros].entries()) {
    const from = times[index - 1] ?? start;
    if (until - from <= longest.value) continue;
    const clients = new Set(
      stalled
        .filter((record) => overlapMicros(record, from, until) > 0)
        .map(({ client }) => client),
    );
    if (2 * clients.size > countWorkloadClients(scenario))
      longest = { value: until - from, atMicros: from };
  }
  return longest;
};

/** Summarises the reads or the writes that clients issued before the story ended. */
export const measureRequests = (
  kind: 'reads' | 'writes',
  operations: readonly OperationRecord[],
  setup: ColumnSetup,
  costsOf: (operations: readonly OperationRecord[]) => readonly OperationCost[],
): { readonly stats: RequestStats; readonly tallies: RequestTallies } => {
  const issued = operations.filter(
    ({ invokedAtMicros, operation }) =>
      invokedAtMicros <= setup.story.endsAtMicros &&
      isWriteKind(operation.kind) === (kind === 'writes'),
  );
  const successes = issued.filter(isSuccess);
  // Later proposals only learn the chosen value, so the first one shows what a decision costs.
  const timed = successes[0]?.operation.kind === 'propose' ? successes.slice(0, 1) : successes;
  const latencies = timed
    .map((record) => ({ value: latencyOf(record), atMicros: record.invokedAtMicros }))
    .sort((a, b) => a.value - b.value);
  const costs = costsOf(timed);
  return {
    stats: {
      issued: issued.length,
      succeeded: successes.length,
      slowest: latencies.at(-1) ?? null,
      typical: latencies[latencies.length >> 1] ?? null,
      outage: longestOutage(successes, operations, setup),
    },
    tallies: {
      latencies: tallyOf(latencies.map(({ value }) => Math.round(value / 100) * 100)),
      messages: tallyOf(costs.map(({ betweenServers }) => betweenServers)),
      delays: tallyOf(costs.flatMap(({ messageDelays }) => messageDelays ?? [])),
      forcedWrites: tallyOf(costs.map(({ diskWrites }) => diskWrites)),
    },
  };
};

/** The clients that could not write during a fault. */
export interface WriteAvailability {
  readonly blocked: readonly NodeId[];
  /** The length of the observed interval. */
  readonly windowMicros: Micros;
}

/** The time allowed for failover before a client counts as blocked. */
const FAILOVER_MICROS: Micros = 1_000_000;

/**
 * Finds the clients that completed no write between failover and the end of the fault, and either had a write fail
 * or spent half that time waiting. Returns null if the fault does not last that long.
 */
export const measureAvailability = (
  operations: readonly OperationRecord[],
  { story }: ColumnSetup,
): WriteAvailability | null => {
  const from = (story.faultAtMicros ?? story.endsAtMicros) + FAILOVER_MICROS;
  const until = story.mendedAtMicros ?? story.endsAtMicros;
  const windowMicros = until - from;
  if (windowMicros <= 0) return null;
  const during = operations.filter((record) => overlapMicros(record, from, until) > 0);
  const isBlocked = (client: NodeId): boolean => {
    const own = during.filter((record) => record.client === client);
    const writes = own.filter(
      (record) => isWriteKind(record.operation.kind) && endOf(record) < until,
    );
    if (writes.length > 0) return !writes.some(isSuccess);
    const waitedMicros = own
      .filter((record) => !isSuccess(record) || endOf(record) >= until)
      .reduce((sum, record) => sum + overlapMicros(record, from, until), 0);
    return 2 * waitedMicros >= windowMicros;
  };
  return {
    blocked: [...new Set(during.map(({ client }) => client))].filter(isBlocked).sort(),
    windowMicros,
  };
};
