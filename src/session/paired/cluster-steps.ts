import { hasTakenEffect } from '../../narration/results.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { listStops } from './run-stops.ts';
import { nameStagedCrash } from './staged-crash.ts';
import {
  alignStops,
  isStepAt,
  matchActions,
  NO_STOP,
  type PairedStep,
  stepsThrough,
  unionOf,
} from './steps.ts';
import { listWriteStatuses, type WriteStatus } from './write-status.ts';

/** How several protocols are stepped through the same actions. */
export interface ClusterSteps {
  readonly steps: readonly PairedStep[];
  readonly difference: number | null;
  /** By step and cluster. */
  readonly statuses: readonly (readonly (WriteStatus | null)[])[];
}

/** Lists the times of a run's actions. */
const actionTimesOf = ({ scenario }: Run): readonly Micros[] =>
  unionOf([scenario.script.map(({ atMicros }) => atMicros).filter((atMicros) => atMicros > 0)]);

/** Returns the times of all actions but reads, which not every protocol has. */
export const syncTimesOf = (run: Run): readonly Micros[] =>
  actionTimesOf(run).filter((micros) =>
    run.scenario.script.some(
      ({ atMicros, intervention }) =>
        atMicros === micros &&
        !(intervention.kind === 'operation' && isRead(intervention.operation.kind)),
    ),
  );

/** Equal for statuses that different protocols only word differently. */
const signatureOf = (status: WriteStatus | null | undefined): string =>
  status?.result ? [status.tone, hasTakenEffect(status.result), status.result.reply].join() : '';

/** Returns the first step at which a write is lost in only some clusters, or else has a result that another never has. */
const findDifference = (statuses: ClusterSteps['statuses']): number | null => {
  const firstWith = (test: (status: WriteStatus) => boolean): number =>
    statuses.findIndex((step) =>
      step.some(
        (status) =>
          status &&
          test(status) &&
          step.some((_, side) =>
            statuses.every((each) => signatureOf(each[side]) !== signatureOf(status)),
          ),
      ),
    );
  const indices = [
    firstWith(({ tone }) => tone === 'bad'),
    firstWith(({ result }) => result !== null),
  ];
  return indices.find((index) => index >= 0) ?? null;
};

/** Keeps the actions, decisions and endings, the phase that each fault interrupts, and the step at `shownMicros`. */
const keepDecisive = (
  steps: readonly PairedStep[],
  shownMicros: readonly Micros[] = [],
): readonly PairedStep[] => {
  const newsAt = (index: number): PairedStep =>
    steps[index]?.filter((stop, side) => stop !== steps[index - 1]?.[side]) ?? [];
  return steps.filter(
    (step, index) =>
      index === steps.length - 1 ||
      isStepAt(step, shownMicros) ||
      newsAt(index).some(({ isMinor }) => !isMinor) ||
      newsAt(index + 1).some(({ role }) => role === 'fault'),
  );
};

/** Steps quiet clusters together: phase by phase, or by decision if the story has a fault. One step is at `shownMicros`. */
export const stepQuietClusters = async (
  runs: readonly Run[],
  hasFault: boolean,
  shownMicros?: readonly Micros[],
): Promise<ClusterSteps> => {
  // The user's actions reach each cluster at its own time, so they are matched by number where possible.
  const reads = runs.flatMap((run) =>
    actionTimesOf(run).filter((micros) => !syncTimesOf(run).includes(micros)),
  );
  const syncs = matchActions(runs.map((run) => unionOf([syncTimesOf(run), reads])));
  const tracks = await Promise.all(
    runs.map(async (run, side) => ({
      syncMicros: syncs[side] ?? [],
      stops: nameStagedCrash(run, await listStops(run, true)),
    })),
  );
  // A cluster that takes no part in an action keeps its last caption, which may say that it is blocked.
  const aligned = alignStops(tracks)
    .flat()
    .map((step, index, all) =>
      step.map(
        (stop, side) =>
          all.slice(0, index + 1).findLast((each) => each[side]?.text !== NO_STOP)?.[side] ?? stop,
      ),
    );
  const phases = stepsThrough(aligned, shownMicros);
  const steps = hasFault ? keepDecisive(phases, shownMicros) : phases;
  const bySide = await Promise.all(
    runs.map((run, side) =>
      listWriteStatuses(
        run,
        steps.map((step) => step[side]?.atMicros ?? 0),
      ),
    ),
  );
  const statuses = steps.map((_, index) => bySide.map((own) => own[index] ?? null));
  const first = findDifference(statuses);
  // The endings that follow say what the statuses mean.
  const explained = steps.findIndex(
    (step, index) =>
      first !== null && index >= first && step.every(({ role }) => role === 'ending'),
  );
  return { steps, statuses, difference: explained < 0 ? first : explained };
};

/** Steps the table's busy runs by outcome. One step is at `atMicros`, and one at `shownMicros`. */
export const stepBusyClusters = async (
  runs: readonly Run[],
  atMicros: Micros,
  shownMicros?: readonly Micros[],
): Promise<ClusterSteps> => {
  const syncMicros = unionOf([[0, atMicros], ...runs.map(actionTimesOf)]);
  const linked = { atMicros, text: 'This run has the table’s workload.' };
  const tracks = await Promise.all(
    runs.map(async (run) => ({
      syncMicros,
      stops: [...(await listStops(run, false)), linked],
    })),
  );
  return {
    steps: stepsThrough(alignStops(tracks).flat(), shownMicros),
    statuses: [],
    difference: null,
  };
};
