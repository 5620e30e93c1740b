import {
  buildPairActionTable,
  listActionsWithResults,
  type PairActionRow,
  type PairResultCell,
} from '../../narration/pairs.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { listComparisonStops } from './run-stops.ts';
import { describeSimulatedInterruption } from './staged-crash.ts';
import {
  alignStops,
  type ComparisonStep,
  isStepAt,
  mergeSortedTimes,
  NO_STOP_CAPTION,
  stepsPassingThroughTimes,
  syncTimesPerRun,
} from './steps.ts';
import { loadWriteCostFormatter } from './write-costs.ts';

/** The steps that show several protocols going through the same actions. */
export interface MultiClusterSteps {
  readonly steps: readonly ComparisonStep[];
  readonly difference: number | null;
  /**
   * For each step, the rows of the table of results, and what the latest write has cost in each cluster. Empty for runs
   * with a steady workload.
   */
  readonly results: readonly {
    readonly rows: readonly PairActionRow[];
    readonly costs: readonly string[];
  }[];
}

/** Lists the times of a run's actions. */
const actionTimesOf = ({ scenario }: Run): readonly Micros[] =>
  mergeSortedTimes([
    scenario.script.map(({ atMicros }) => atMicros).filter((atMicros) => atMicros > 0),
  ]);

/** Returns the times of all actions but reads, which not every protocol has. */
export const comparisonSyncTimesOf = (run: Run): readonly Micros[] =>
  actionTimesOf(run).filter((micros) =>
    run.scenario.script.some(
      ({ atMicros, intervention }) =>
        atMicros === micros &&
        !(intervention.kind === 'operation' && isRead(intervention.operation.kind)),
    ),
  );

/**
 * Returns the index of the first step at which only some clusters have misled a client. Failing that, returns the first
 * with a difference that lasts, or else with any difference.
 */
const findDifference = (results: MultiClusterSteps['results']): number | null => {
  const last = results.at(-1)?.rows ?? [];
  const firstWith = (test: (cell: PairResultCell | null, row: PairActionRow) => boolean): number =>
    results.findIndex(({ rows }) =>
      rows.some((row) => row.differs && row.cells.some((cell) => test(cell, row))),
    );
  const indices = [
    firstWith((cell) => cell?.answer?.reply === 'ok' && cell.answer.anomaly !== null),
    firstWith((_, { key }) => last.some((row) => row.key === key && row.differs)),
    firstWith(() => true),
  ];
  return indices.find((index) => index >= 0) ?? null;
};

/** Keeps the actions, decisions and endings, the phase that each fault interrupts, and the step at `shownMicros`. */
const keepDecisive = (
  steps: readonly ComparisonStep[],
  shownMicros: readonly Micros[] = [],
): readonly ComparisonStep[] => {
  const newsAt = (index: number): ComparisonStep =>
    steps[index]?.filter((stop, side) => stop !== steps[index - 1]?.[side]) ?? [];
  return steps.filter(
    (step, index) =>
      index === steps.length - 1 ||
      isStepAt(step, shownMicros) ||
      newsAt(index).some(({ isMinor }) => !isMinor) ||
      newsAt(index + 1).some(({ role }) => role === 'fault'),
  );
};

/**
 * Returns the steps that show clusters without background traffic together: phase by phase, or only at decisions if the
 * story has a fault. One step is at `shownMicros`.
 */
export const planStepsForIdleClusters = async (
  runs: readonly Run[],
  scenes: readonly Scenario['script'][],
  hasFault: boolean,
  shownMicros?: readonly Micros[],
): Promise<MultiClusterSteps> => {
  // The user's actions happen at a different time in each cluster, so they are matched by their order where possible.
  const reads = runs.flatMap((run) =>
    actionTimesOf(run).filter((micros) => !comparisonSyncTimesOf(run).includes(micros)),
  );
  const syncs = syncTimesPerRun(
    runs.map((run) => mergeSortedTimes([comparisonSyncTimesOf(run), reads])),
  );
  const tracks = await Promise.all(
    runs.map(async (run, side) => ({
      syncMicros: syncs[side] ?? [],
      stops: describeSimulatedInterruption(run, await listComparisonStops(run, true)),
    })),
  );
  // A cluster that takes no part in an action keeps its last caption, which may say that it is blocked.
  const aligned = alignStops(tracks)
    .flat()
    .map((step, index, all) =>
      step.map(
        (stop, side) =>
          all.slice(0, index + 1).findLast((each) => each[side]?.text !== NO_STOP_CAPTION)?.[
            side
          ] ?? stop,
      ),
    );
  const phases = stepsPassingThroughTimes(aligned, shownMicros);
  const steps = hasFault ? keepDecisive(phases, shownMicros) : phases;
  const bySide = await Promise.all(
    runs.map(async (run, side) => {
      const describeCost = await loadWriteCostFormatter(run);
      const endMicros = run.nowMicros;
      const columns = steps.map((step) => {
        run.seekTo(step[side]?.atMicros ?? 0);
        return { actions: listActionsWithResults(run, scenes[side]), cost: describeCost() };
      });
      run.seekTo(endMicros);
      return columns;
    }),
  );
  const results = steps.map((_, index) => {
    const columns = bySide.flatMap((own) => own[index] ?? []);
    return {
      rows: buildPairActionTable(columns.map(({ actions }) => actions)),
      costs: columns.map(({ cost }) => cost),
    };
  });
  const first = findDifference(results);
  // Point to the endings that follow the first difference, since they explain what the results mean.
  const explained = steps.findIndex(
    (step, index) =>
      first !== null && index >= first && step.every(({ role }) => role === 'ending'),
  );
  return { steps, results, difference: explained < 0 ? first : explained };
};

/**
 * Returns the steps that show the comparison table's runs, which have a steady workload, outcome by outcome. One step
 * is at `atMicros`, and one at `shownMicros`.
 */
export const planStepsForBusyClusters = async (
  runs: readonly Run[],
  atMicros: Micros,
  shownMicros?: readonly Micros[],
): Promise<MultiClusterSteps> => {
  const syncMicros = mergeSortedTimes([[0, atMicros], ...runs.map(actionTimesOf)]);
  const linked = { atMicros, text: 'This run has the table’s workload.' };
  const tracks = await Promise.all(
    runs.map(async (run) => ({
      syncMicros,
      stops: [...(await listComparisonStops(run, false)), linked],
    })),
  );
  return {
    steps: stepsPassingThroughTimes(alignStops(tracks).flat(), shownMicros),
    results: [],
    difference: null,
  };
};
