import { InvariantError } from '../../sim/scenario/errors.ts';
import { measureLoad, measureRun } from '../runs/measure.ts';
import { atSaturation, setUpColumn } from '../runs/setup.ts';
import { trialScenario } from '../sweeps/sweep.ts';
import { runTrial } from '../sweeps/trial.ts';
import type { OptionalProtocolLoader } from '../table/compared-protocol.ts';
import type { ComparisonJob, JobResult } from './jobs.ts';

/** Runs a job. Throws an InvariantError if it was not validated. */
export const runJob = async (
  job: ComparisonJob,
  loadProtocol: OptionalProtocolLoader,
): Promise<JobResult> => {
  if (job.kind === 'trials') {
    const { measures, random, scenario } = job;
    const protocol = await loadProtocol(scenario.protocol);
    if (protocol === null) throw new InvariantError(`There is no protocol ${scenario.protocol}.`);
    const trials = job.seeds.map((seed) =>
      runTrial(protocol, trialScenario(scenario, random, seed), measures),
    );
    return { kind: 'trials', trials };
  }
  const { contender, kind, seeds } = job;
  const staging = kind === 'saturation' ? atSaturation(job.staging) : job.staging;
  const setup = await setUpColumn(staging, contender, loadProtocol);
  const measure = kind === 'saturation' ? measureLoad : measureRun;
  const runs = seeds.map((seed) => measure(setup, seed));
  return { kind: 'runs', runs };
};
