import { useState } from 'react';
import { NO_COVERAGE } from '../../../hunt/coverage.ts';
import { seedOf } from '../../../hunt/handler.ts';
import { type HuntProgress, type HuntResult, hunt } from '../../../hunt/hunt.ts';
import type { HuntApi } from '../../../hunt/messages.ts';
import { readClock } from '../../../runtime/clock.ts';
import { workerThatLoadsProtocol } from '../../../session/labs/workers.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { JobState, LongComputation } from '../../../workers/job.ts';
import { useJob } from '../../common/use-job.ts';
import { type RandomSearchForm, randomSearchBaseScenario, searchBoundsOf } from './hunt-form.ts';

/** The status of a search. `runsPerSecond` is null until it has been measured. */
export type RandomSearchState =
  | { readonly kind: 'idle' }
  | {
      readonly kind: 'hunting';
      readonly progress: HuntProgress | null;
      readonly runsPerSecond: number | null;
    }
  | { readonly kind: 'over'; readonly result: HuntResult; readonly target: string }
  | { readonly kind: 'failed'; readonly sentence: string };

interface Search {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly form: RandomSearchForm;
  /** The number of seeds that earlier searches tried. This one continues after them. */
  readonly tried: number;
}

interface Progress {
  readonly progress: HuntProgress;
  readonly runsPerSecond: number;
}

type SearchState = JobState<Search, Progress, HuntResult>;

const search: LongComputation<Search, Progress, HuntResult> = (
  { protocol, scenario, form, tried },
  { report, signal, startWorkers },
) => {
  const begin = randomSearchBaseScenario(scenario, form.withScript);
  const startMillis = readClock();
  return hunt({
    scenario: { ...begin, seed: seedOf(begin, tried) },
    target: form.target,
    bounds: searchBoundsOf(protocol, begin, form),
    seeds: form.seeds,
    workers: startWorkers<HuntApi>().map((worker) => workerThatLoadsProtocol(protocol, worker)),
    signal,
    onProgress: (progress) => {
      const seconds = (readClock() - startMillis) / 1_000;
      report({ progress, runsPerSecond: Math.round(progress.runs / seconds) });
    },
  });
};

/**
 * Returns the result of a search that has ended, or undefined while it runs. If the user stopped it, the result has the
 * smallest violating run found so far.
 */
const resultOf = ({ status, progress, result }: SearchState): HuntResult | undefined => {
  if (result !== undefined || status === 'running') return result;
  const { runs = 0, events = 0, finds = 0, best = null } = progress?.progress ?? {};
  const tried = { runs, events, coverage: NO_COVERAGE };
  return best === null
    ? { kind: 'cancelled', ...tried }
    : { kind: 'found', found: best, finds, ...tried };
};

const countTried = (job: SearchState): number => {
  const { input } = job;
  if (input === undefined) return 0;
  const result = resultOf(job);
  if (result?.kind === 'found') return input.tried + result.found.number + 1;
  return input.tried + (result?.kind === 'nothing found' ? input.form.seeds : 0);
};

const stateOf = (job: SearchState): RandomSearchState => {
  const { input, progress, error } = job;
  if (input === undefined) return { kind: 'idle' };
  if (error !== undefined) return { kind: 'failed', sentence: error };
  const result = resultOf(job);
  if (result !== undefined) return { kind: 'over', result, target: input.form.target };
  return { kind: 'hunting', progress: null, runsPerSecond: null, ...progress };
};

/** Runs a random search. Unmounting stops it. */
export const useRandomSearch = (protocol: Protocol, scenario: Scenario) => {
  const [request, setRequest] = useState<Search>();
  const job = useJob(search, request, { isSearch: true });
  const start = (form: RandomSearchForm): void =>
    setRequest({ protocol, scenario, form, tried: countTried(job) });
  return { state: stateOf(job), start, cancel: job.cancel };
};
