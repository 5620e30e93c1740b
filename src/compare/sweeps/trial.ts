import { CRITERIA } from '../../check/judge.ts';
import { distributionOf } from '../../check/metrics/distribution.ts';
import { LeadershipLog } from '../../check/metrics/elections.ts';
import { OperationCostLog } from '../../check/metrics/messages-per-operation.ts';
import { measureStaleness } from '../../check/metrics/staleness.ts';
import { historyOperationOf } from '../../check/run/run-history.ts';
import { RunObserver } from '../../check/run/run-observer.ts';
import { capitalised } from '../../scenario/wording.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { OperationsLog } from '../../sim/clients/operations-log.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { World } from '../../sim/world/world.ts';
import { isWriteKind } from '../table/compared-protocol.ts';

/** One run of a sweep: a value per measure, in order, or null if the run has none. */
export type SweepTrial =
  | { readonly kind: 'trial'; readonly seed: number; readonly values: readonly (number | null)[] }
  | { readonly kind: 'problem'; readonly seed: number; readonly sentence: string };

/** A quantity that can be measured in a trial. */
export interface RunMeasure {
  readonly id: string;
  readonly title: string;
  /** `ms` for durations; empty for a count or a fraction. */
  readonly unit: string;
  /** Whether each run gives 1 or 0, so that the mean is the fraction of runs that gave 1. */
  readonly isVerdict: boolean;
}

/** Measures one value of a run, or several that share their computation. */
interface Gauge {
  readonly observe: (record: EventRecord) => void;
  /** Call it after the run has ended. */
  readonly value: (world: World) => number | null;
}

type MakeGauge = (protocol: Protocol, scenario: Scenario) => Gauge;

const inMilliseconds = (micros: Micros): number => Math.round(micros / 100) / 10;

const ofLeaders =
  (value: (log: LeadershipLog, endMicros: Micros) => number | null): MakeGauge =>
  (protocol, scenario) => {
    const log = new LeadershipLog({
      servers: serverIds(scenario),
      protocol: { ...protocol, ...underRules(protocol, scenario) },
    });
    return {
      observe: (record) => log.observe(record),
      value: ({ nowMicros }) => value(log, nowMicros),
    };
  };

const ofOperations =
  (value: (operations: readonly OperationRecord[]) => number | null): MakeGauge =>
  (protocol) => {
    const log = new OperationsLog(protocol);
    return { observe: (record) => log.observe(record), value: () => value(log.records) };
  };

const succeeded = (operations: readonly OperationRecord[], isWrite: boolean) =>
  operations.filter(
    ({ operation, outcome }) => outcome === 'ok' && isWriteKind(operation.kind) === isWrite,
  );

const medianLatency = (isWrite: boolean): MakeGauge =>
  ofOperations((operations) => {
    const latencies = succeeded(operations, isWrite).map(
      ({ completedAtMicros, invokedAtMicros }) =>
        (completedAtMicros ?? invokedAtMicros) - invokedAtMicros,
    );
    const median = distributionOf(latencies)?.p50;
    return median === undefined ? null : inMilliseconds(median);
  });

const medianCost =
  (cost: 'betweenServers' | 'diskWrites' | 'messageDelays', isWrite = true): MakeGauge =>
  () => {
    const operations = new OperationsLog();
    const costs = new OperationCostLog();
    return {
      observe: (record) => {
        operations.observe(record);
        costs.observe(record);
      },
      value: () =>
        distributionOf(
          costs.costs(succeeded(operations.records, isWrite)).map((each) => each[cost] ?? 0),
        )?.p50 ?? null,
    };
  };

/** Successful requests per second in the second half of the run; the first half is a warm-up. */
const throughput: MakeGauge = (protocol, scenario) =>
  ofOperations((operations) => {
    const halfMicros = scenario.untilMicros / 2;
    const completed = operations.filter(
      ({ completedAtMicros, outcome }) => outcome === 'ok' && (completedAtMicros ?? 0) > halfMicros,
    );
    return halfMicros === 0 ? null : (completed.length * 1e6) / halfMicros;
  })(protocol, scenario);

/** The fraction of reads that were certainly stale at their invocation. */
const staleReads: MakeGauge = ofOperations((operations) => {
  const history = operations.map(historyOperationOf).filter((each) => each !== null);
  const reads = measureStaleness(history);
  return reads.length === 0
    ? null
    : reads.filter(({ versions }) => versions > 0).length / reads.length;
});

/** The fraction of reads that returned a value. */
const foundReads: MakeGauge = ofOperations((operations) => {
  const reads = succeeded(operations, false);
  const found = reads.filter(({ result }) => result?.kind === 'value' && result.value !== null);
  return reads.length === 0 ? null : found.length / reads.length;
});

/** Returns the longest period without a leader after one was lost. */
const longestWithout = (log: LeadershipLog, endMicros: Micros): number | null => {
  const spells = log.leaderless.filter(({ lost }) => lost !== null);
  return spells.length === 0
    ? null
    : inMilliseconds(
        Math.max(
          ...spells.map(({ fromMicros, untilMicros }) => (untilMicros ?? endMicros) - fromMicros),
        ),
      );
};

const gauges: Readonly<Record<string, RunMeasure & { readonly gauge: MakeGauge }>> =
  Object.fromEntries(
    (
      [
        [
          'first-leader',
          'Time to the first leader',
          'ms',
          ofLeaders(({ elections }, end) => inMilliseconds(elections[0]?.atMicros ?? end)),
        ],
        [
          'first-epoch',
          'Term of the first leader',
          '',
          ofLeaders(({ elections }) => elections[0]?.epoch ?? null),
        ],
        [
          'split-first',
          'First term without a winner',
          '',
          ofLeaders(({ elections }) => (elections[0]?.epoch === 1 ? 0 : 1)),
        ],
        ['leaderless', 'Time without a leader', 'ms', ofLeaders(longestWithout)],
        ['elections', 'Elections', '', ofLeaders(({ elections }) => elections.length)],
        [
          'last-epoch',
          'Last term with a leader',
          '',
          ofLeaders(({ elections }) => elections.at(-1)?.epoch ?? null),
        ],
        ['write-latency', 'Median write latency', 'ms', medianLatency(true)],
        ['read-latency', 'Median read latency', 'ms', medianLatency(false)],
        ['write-messages', 'Messages per write', '', medianCost('betweenServers')],
        ['write-delays', 'Message delays per write', '', medianCost('messageDelays')],
        ['write-disks', 'Disk writes per write', '', medianCost('diskWrites')],
        ['read-messages', 'Messages per read', '', medianCost('betweenServers', false)],
        ['read-delays', 'Message delays per read', '', medianCost('messageDelays', false)],
        ['throughput', 'Throughput', 'requests/s', throughput],
        ['stale-reads', 'Share of stale reads', '', staleReads],
        ['found-reads', 'Share of reads that found a value', '', foundReads],
      ] as const
    ).map(([id, title, unit, gauge]) => [
      id,
      { id, title, unit, isVerdict: id === 'split-first', gauge },
    ]),
  );

/** Measures a verdict: 1 if the property holds or the coverage check matched, and otherwise 0. */
const verdictGauge =
  (id: string): MakeGauge =>
  (protocol, scenario) => {
    const observer = new RunObserver(protocol, scenario, { properties: [id] });
    return {
      observe: observer.observe,
      value: (world) => {
        const holds = observer.judge(world).find((verdict) => verdict.id === id)?.holds ?? null;
        return holds === null ? null : Number(holds);
      },
    };
  };

/** Measures one of the protocol's own metrics. */
const ownGauge =
  (id: string): MakeGauge =>
  (protocol, scenario) => {
    const measuring = protocol.measuring?.(scenario);
    return {
      observe: (record) => measuring?.observe(record),
      value: () => measuring?.measures().find((each) => each.id === id)?.value ?? null,
    };
  };

const isNot = /^not /;

/** Lists the available measures: the generic ones, the protocol's own, and its properties. */
export const measuresFor = (protocol: Protocol, scenario: Scenario): readonly RunMeasure[] => [
  ...Object.values(gauges).map(({ id, isVerdict, title, unit }) => ({
    id,
    title,
    unit,
    isVerdict,
  })),
  ...(protocol.measuring?.(scenario).measures() ?? []).map(({ id, name, unit }) => ({
    id,
    title: capitalised(name),
    unit,
    isVerdict: false,
  })),
  ...[
    ...protocol.monitors.map(({ id, kind, title }) => ({
      id,
      title,
      not: `${kind === 'always' ? 'Violated' : 'Not seen'}: ${title}`,
    })),
    ...CRITERIA.map((id) => ({ id, title: capitalised(id), not: `Not ${id}` })),
  ].flatMap(({ id, not, title }) => [
    { id, title, unit: '', isVerdict: true },
    { id: `not ${id}`, title: not, unit: '', isVerdict: true },
  ]),
];

const gaugeOf = (id: string): MakeGauge => {
  if (isNot.test(id)) {
    return (protocol, scenario) => {
      const gauge = gaugeOf(id.replace(isNot, ''))(protocol, scenario);
      return {
        observe: gauge.observe,
        value: (world) => {
          const value = gauge.value(world);
          return value === null ? null : 1 - value;
        },
      };
    };
  }
  const found = gauges[id];
  if (found !== undefined) return found.gauge;
  const isVerdict = id.includes('/') || CRITERIA.some((criterion) => criterion === id);
  return isVerdict ? verdictGauge(id) : ownGauge(id);
};

/** Runs one trial and returns only its measures. */
export const runTrial = (
  protocol: Protocol,
  scenario: Scenario,
  measures: readonly string[],
): SweepTrial => {
  const { seed, untilMicros } = scenario;
  try {
    const all = measures.map((id) => gaugeOf(id)(protocol, scenario));
    const world = new World(protocol, scenario, {
      onRecord: (record) => {
        for (const gauge of all) gauge.observe(record);
      },
    });
    world.advanceTo(untilMicros);
    return { kind: 'trial', seed, values: all.map((gauge) => gauge.value(world)) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { kind: 'problem', seed, sentence: error.message };
  }
};
