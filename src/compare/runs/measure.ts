import { CRITERIA } from '../../check/judge.ts';
import { OperationCostLog } from '../../check/metrics/messages-per-operation.ts';
import type { ReplicaHistory } from '../../check/replicas/replica-history.ts';
import { RunObserver } from '../../check/run/run-observer.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { World } from '../../sim/world/world.ts';
import { InDoubtLog } from './in-doubt.ts';
import {
  measureAvailability,
  measureRequests,
  type NumberAt,
  type RequestStats,
  type RequestTallies,
  type WriteAvailability,
} from './requests.ts';
import { BEGINS_AT_MICROS, type ColumnSetup, LOAD_WINDOW_MICROS } from './setup.ts';

/** The record that a comparison keeps of one run. */
export interface RunMeasures {
  readonly seed: number;
  readonly fingerprint: string;
  readonly violations: readonly { readonly verdict: string; readonly atMicros: Micros }[];
  /** Properties that did not apply or could not be decided. */
  readonly unjudged: readonly string[];
  /** Properties that the protocol does not guarantee with these settings and faults. */
  readonly notGuaranteed: readonly string[];
  readonly writes: RequestStats;
  readonly reads: RequestStats;
  /** All messages between servers, and all their disk writes, during the workload. */
  readonly totals: { readonly messages: number; readonly forcedWrites: number };
  readonly availability: WriteAvailability | null;
  readonly inDoubt: NumberAt | null;
  /** The time from the repair, or else from the end of the workload, until the replicas were first equal. */
  readonly convergence: NumberAt;
  /** If not, `convergence` is the time until the end of the run. */
  readonly hasConverged: boolean;
  /** The largest number of distinct replica states; 0 if servers are not replicas of each other. */
  readonly states: NumberAt;
}

/** The result of a story run or a load test, or the reason why it failed. */
export type RunMeasurement =
  | {
      readonly kind: 'measured';
      readonly measures: RunMeasures;
      readonly writes: RequestTallies;
      readonly reads: RequestTallies;
    }
  | { readonly kind: 'load'; readonly seed: number; readonly writesPerSecond: number }
  | { readonly kind: 'problem'; readonly seed: number; readonly sentence: string };

/** These histories are short. A check that needs more search steps is counted as undecided. */
const BUDGET_STEPS = 200_000;

const orProblem =
  (measure: (setup: ColumnSetup, seed: number) => RunMeasurement) =>
  (setup: ColumnSetup, seed: number): RunMeasurement => {
    try {
      return measure(setup, seed);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      return { kind: 'problem', seed, sentence: error.message };
    }
  };

const measureDivergence = (
  { divergences }: ReplicaHistory,
  startMicros: Micros,
  endMicros: Micros,
): Pick<RunMeasures, 'convergence' | 'hasConverged' | 'states'> => {
  const atStart = divergences.findLastIndex(({ fromMicros }) => fromMicros <= startMicros);
  const equal = divergences.slice(Math.max(0, atStart)).find(({ states }) => states === 1);
  const value = Math.max(0, (equal?.fromMicros ?? endMicros) - startMicros);
  return {
    convergence: { value, atMicros: startMicros },
    hasConverged: equal !== undefined,
    states: divergences.reduce(
      (max, { fromMicros, states }) =>
        states > max.value ? { value: states, atMicros: fromMicros } : max,
      { value: 0, atMicros: 0 },
    ),
  };
};

/** Runs a story with one seed, judging and measuring each event as it happens. */
export const measureRun = orProblem((setup, seed) => {
  const { evaluation, protocol, story } = setup;
  const scenario = { ...setup.scenario, seed };
  const servers = new Set<NodeId | null>(serverIds(scenario));
  const invariants = protocol.monitors.filter(({ kind }) => kind === 'always').map(({ id }) => id);
  const properties = [...CRITERIA, 'convergence', ...invariants];
  const observer = new RunObserver(protocol, scenario, { properties, budgetSteps: BUDGET_STEPS });
  const costs = new OperationCostLog();
  const inDoubt = evaluation.inDoubt && new InDoubtLog(serverIds(scenario), evaluation.inDoubt);
  const totals = { messages: 0, forcedWrites: 0 };
  const onRecord = (record: EventRecord): void => {
    observer.observe(record);
    costs.observe(record);
    inDoubt?.observe(record);
    const { atMicros, effects, node, sent } = record;
    if (!servers.has(node) || atMicros < BEGINS_AT_MICROS || atMicros > story.endsAtMicros) return;
    totals.messages += sent.filter(({ to }) => servers.has(to)).length;
    totals.forcedWrites += effects.filter(({ kind }) => kind === 'persist').length;
  };
  const world = new World(protocol, scenario, { onRecord });
  const quietMicros = Math.max(story.endsAtMicros, story.mendedAtMicros ?? 0);
  world.advanceTo(Math.min(quietMicros + seconds(2), scenario.untilMicros));
  // Some protocols allow a long time for convergence, so the run continues only while replicas differ.
  while (
    world.nowMicros < scenario.untilMicros &&
    (observer.replicas.divergences.at(-1)?.states ?? 0) > 1
  ) {
    world.advanceTo(Math.min(world.nowMicros + seconds(1), scenario.untilMicros));
  }
  // A deadline that the story's own loss or slow links explain says nothing about the protocol.
  const verdicts = observer
    .judge(world)
    .map((verdict) => (verdict.isExcused ? { ...verdict, holds: null } : verdict));
  const { operations } = observer;
  const writes = measureRequests('writes', operations, setup, (each) => costs.costs(each));
  const reads = measureRequests('reads', operations, setup, (each) => costs.costs(each));
  const measures: RunMeasures = {
    seed,
    fingerprint: world.fingerprint(),
    violations: verdicts
      .filter(({ holds }) => holds === false)
      .map(({ atMicros, id }) => ({ verdict: id, atMicros: atMicros ?? 0 })),
    unjudged: properties.filter(
      (id) => !verdicts.some((each) => each.id === id && each.holds !== null),
    ),
    notGuaranteed: properties.filter(
      (id) => !verdicts.some((each) => each.id === id && each.promised),
    ),
    writes: writes.stats,
    reads: reads.stats,
    totals,
    availability: measureAvailability(operations, setup),
    inDoubt: inDoubt?.finish(world.nowMicros) ?? null,
    ...measureDivergence(
      observer.replicas,
      story.mendedAtMicros ?? story.endsAtMicros,
      world.nowMicros,
    ),
  };
  return { kind: 'measured', measures, writes: writes.tallies, reads: reads.tallies };
});

/** Runs the load test with one seed and counts the writes completed after the warm-up. */
export const measureLoad = orProblem(({ protocol, scenario }, seed) => {
  const [fromMicros, untilMicros] = LOAD_WINDOW_MICROS;
  const world = new World(protocol, { ...scenario, seed });
  world.advanceTo(fromMicros);
  let writes = 0;
  world.recordTo(({ effects }) => {
    writes += effects.filter(
      (effect) => effect.kind === 'complete' && effect.outcome === 'ok',
    ).length;
  });
  world.advanceTo(untilMicros);
  return { kind: 'load', seed, writesPerSecond: (writes * 1e6) / (untilMicros - fromMicros) };
});
