import { lazy } from '../../kit/protocol/lazy.ts';
import type { PublishedFigure, Sweep } from '../../sim/protocol/sweep.ts';
import type { CompareServices } from '../compare.ts';
import { type Plan, runPlan } from '../jobs/run-plan.ts';
import type { OptionalProtocolLoader } from '../table/compared-protocol.ts';
import { type Spread, spreadOf, tallyOf } from '../table/tally.ts';
import { expandCombinations, SweepError, type SweepPoint } from './sweep.ts';
import { measuresFor, type RunMeasure, type SweepTrial } from './trial.ts';

/** The results so far for one combination of levels. */
export interface PointResult extends SweepPoint {
  /** In seed order. `trialScenario` rebuilds each trial's run. */
  readonly trials: readonly SweepTrial[];
  /** The statistics of each measure; null if no trial has a value. */
  readonly spreads: readonly (Spread | null)[];
}

/** A reference value compared with the measured one. */
export interface ReferenceCheck extends PublishedFigure {
  readonly ours: number;
  readonly agrees: boolean;
}

/** The partial or final result of a sweep. */
export interface SweepResult {
  readonly sweep: Sweep;
  readonly measures: readonly RunMeasure[];
  readonly done: number;
  readonly total: number;
  readonly points: readonly PointResult[];
  /** The reference values whose trials have all finished. */
  readonly checks: readonly ReferenceCheck[];
}

/** Returns the trials per worker task. Large clusters get fewer, so that results arrive often. */
const trialsAtATime = ({ scenario }: SweepPoint): number =>
  Math.min(10, Math.max(1, Math.floor(100 / scenario.nodes)));

const statisticOf = ({ statistic }: PublishedFigure, { max, mean, p50 }: Spread): number =>
  ({ mean, median: p50, greatest: max })[statistic];

/** Returns the combination of levels for a published figure, or undefined if it was not run. */
export const pointOf = <P extends SweepPoint>(
  points: readonly P[],
  { at }: PublishedFigure,
): P | undefined =>
  points.find(
    ({ levels }) =>
      levels.length === at.length && levels.every(({ label }, place) => label === at[place]),
  );

const checksOf = (
  { measures, published = [], trials }: Sweep,
  points: readonly PointResult[],
): readonly ReferenceCheck[] =>
  published.flatMap((figure) => {
    const point = pointOf(points, figure);
    const spread = point?.spreads[measures.indexOf(figure.measure)] ?? null;
    if (point === undefined || spread === null || point.trials.length < trials) return [];
    const ours = statisticOf(figure, spread);
    return [{ ...figure, ours, agrees: Math.abs(ours - figure.value) <= figure.tolerance }];
  });

const isSame = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

/** Returns the earlier trials of the same scenario, by seed. */
const madeBefore = (
  { scenario }: SweepPoint,
  { measures, random, trials }: Sweep,
  before: SweepResult | null,
): Map<number, SweepTrial> => {
  const isAlike = isSame(before?.sweep.measures, measures) && isSame(before?.sweep.random, random);
  const found = isAlike ? before?.points.find((point) => isSame(point.scenario, scenario)) : null;
  const made = found?.trials.filter(({ seed }) => seed <= trials) ?? [];
  return new Map(made.map((trial) => [trial.seed, trial]));
};

/** Looks up a sweep's measures by name. Throws a SweepError for an unknown one. */
const namedMeasures = async (
  { measures }: Sweep,
  points: readonly SweepPoint[],
  loadProtocol: OptionalProtocolLoader,
): Promise<readonly RunMeasure[]> => {
  const known = new Map<string, RunMeasure>();
  for (const { scenario } of points) {
    const protocol = await loadProtocol(scenario.protocol);
    if (protocol === null) throw new SweepError(`There is no protocol ${scenario.protocol}.`);
    for (const measure of measuresFor(protocol, scenario)) known.set(measure.id, measure);
  }
  return measures.map((id) => {
    const found = known.get(id);
    if (found !== undefined) return found;
    const there = [...known.keys()].join(', ');
    throw new SweepError(`Unknown measure "${id}". The measures are ${there}.`);
  });
};

const summarisePoint = (
  point: SweepPoint,
  trials: readonly SweepTrial[],
  measures: readonly string[],
): PointResult => ({
  ...point,
  trials: trials.toSorted((one, other) => one.seed - other.seed),
  spreads: measures.map((_, index) =>
    spreadOf(
      tallyOf(
        trials.flatMap((trial) => (trial.kind === 'trial' ? (trial.values[index] ?? []) : [])),
      ),
    ),
  ),
});

const planOf = async (
  sweep: Sweep,
  loadProtocol: OptionalProtocolLoader,
  before: SweepResult | null,
): Promise<Plan<SweepResult>> => {
  const { measures, random = [], trials } = sweep;
  const points = await expandCombinations(sweep, loadProtocol);
  const named = await namedMeasures(sweep, points, loadProtocol);
  const made = points.map((point) => madeBefore(point, sweep, before));
  const tasks = points.flatMap((point, place) => {
    const missing = Array.from({ length: trials }, (_, index) => index + 1).filter(
      (seed) => made[place]?.has(seed) !== true,
    );
    const size = trialsAtATime(point);
    return Array.from({ length: Math.ceil(missing.length / size) }, (_, turn) => ({
      place,
      turn,
      seeds: missing.slice(turn * size, (turn + 1) * size),
    }));
  });
  // Schedule the combinations round-robin.
  tasks.sort((one, other) => one.turn - other.turn);
  const state = (): SweepResult => {
    // Trials are only appended, so their counts are a snapshot. Most states are used only for their progress.
    const counts = made.map(({ size }) => size);
    const results = lazy(() =>
      points.map((point, index) =>
        summarisePoint(point, [...(made[index]?.values() ?? [])].slice(0, counts[index]), measures),
      ),
    );
    return {
      sweep,
      measures: named,
      done: counts.reduce((sum, count) => sum + count, 0),
      total: points.length * trials,
      get points() {
        return results();
      },
      get checks() {
        return checksOf(sweep, results());
      },
    };
  };
  return {
    jobs: tasks.map(({ place, seeds }) => ({
      kind: 'trials',
      // Every task has a valid point index.
      scenario: (points[place] as SweepPoint).scenario,
      random,
      measures,
      seeds,
    })),
    onResult: (result, job) => {
      const of = made[tasks[job]?.place ?? -1];
      if (result.kind !== 'trials') return;
      for (const trial of result.trials) of?.set(trial.seed, trial);
    },
    state,
  };
};

/**
 * Runs a sweep and yields its results as they arrive, reusing matching trials from `before`.
 * Throws a SweepError if it is invalid.
 */
export const runSweep = (
  sweep: Sweep,
  means: CompareServices,
  before: SweepResult | null = null,
): AsyncGenerator<SweepResult, void> =>
  runPlan(() => planOf(sweep, means.loadProtocol, before), means);
