import type { RandomMoment } from '../../sim/protocol/sweep.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { RunMeasurement } from '../runs/measure.ts';
import type { SharedConditions } from '../runs/setup.ts';
import type { SweepTrial } from '../sweeps/trial.ts';
import type { ComparedProtocol } from '../table/compared-protocol.ts';

/** One piece of work for a worker, as plain data. */
export type ComparisonJob =
  /** Runs a contender through a story, or through the load test. */
  | {
      readonly kind: 'story' | 'saturation';
      readonly staging: SharedConditions;
      readonly contender: ComparedProtocol;
      readonly seeds: readonly number[];
    }
  /** Runs trials of one scenario of a sweep. */
  | {
      readonly kind: 'trials';
      readonly scenario: Scenario;
      readonly random: readonly RandomMoment[];
      readonly measures: readonly string[];
      readonly seeds: readonly number[];
    };

/** The results of a job, in the order of its seeds. */
export type JobResult =
  | { readonly kind: 'runs'; readonly runs: readonly RunMeasurement[] }
  | { readonly kind: 'trials'; readonly trials: readonly SweepTrial[] };

/** The worker handler of comparisons and sweeps. */
export type CompareApi = { readonly runJob: (job: ComparisonJob) => Promise<JobResult> };
