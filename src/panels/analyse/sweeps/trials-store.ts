import { runSweep, type SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import { registerGlobal } from '../../../runtime/stores.ts';
import type { Sweep } from '../../../sim/protocol/sweep.ts';
import { createMeasuringJob } from '../../common/measuring-job.ts';

/** The latest sweep's trials. They are kept while the user views one of its runs. */
export const trialsJob = registerGlobal(createMeasuringJob<Sweep, SweepResult>(runSweep));
