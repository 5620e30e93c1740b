import { runSweep, type SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import { registerGlobal } from '../../../runtime/stores.ts';
import type { Sweep } from '../../../sim/protocol/sweep.ts';
import { createComparisonOrSweepJob } from '../../common/measuring-job.ts';

/** The job that runs a sweep's trials. It is global, so its results survive while the user opens one of those runs. */
export const sweepTrialsJob = registerGlobal(
  createComparisonOrSweepJob<Sweep, SweepResult>(runSweep),
);
