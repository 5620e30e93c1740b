import { useState } from 'react';
import type { ExploreProgress } from '../../../hunt/explore/explore.ts';
import type { ExploreApi, ExploreResult } from '../../../hunt/explore/request.ts';
import { readClock } from '../../../runtime/clock.ts';
import { workerThatLoadsProtocol } from '../../../session/labs/workers.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { JobState, LongComputation } from '../../../workers/job.ts';
import { useJob } from '../../common/use-job.ts';
import { type ModelCheckingForm, modelCheckingRequestOf } from './explore-form.ts';

/** The status of model checking. */
export type ModelCheckingState =
  | { readonly kind: 'idle' }
  | {
      readonly kind: 'exploring';
      readonly explored: ExploreProgress | null;
      readonly statesASecond: number;
    }
  | { readonly kind: 'over'; readonly result: ExploreResult; readonly target: string }
  /** Stopped by the user. */
  | { readonly kind: 'stopped'; readonly explored: ExploreProgress | null }
  | { readonly kind: 'failed'; readonly sentence: string };

interface Search {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly form: ModelCheckingForm;
}

interface Progress {
  readonly explored: ExploreProgress;
  readonly statesASecond: number;
}

const explore: LongComputation<Search, Progress, ExploreResult> = (
  { protocol, scenario, form },
  { report, startWorker },
) => {
  const worker = workerThatLoadsProtocol(protocol, startWorker<ExploreApi>());
  const startMillis = readClock();
  return worker.call('explore', modelCheckingRequestOf(scenario, form), (explored) => {
    const seconds = (readClock() - startMillis) / 1_000;
    report({ explored, statesASecond: Math.round(explored.states / seconds) });
  });
};

const stateOf = ({
  status,
  input,
  progress,
  result,
  error,
}: JobState<Search, Progress, ExploreResult>): ModelCheckingState => {
  if (input === undefined) return { kind: 'idle' };
  if (error !== undefined) return { kind: 'failed', sentence: error };
  if (result !== undefined) return { kind: 'over', result, target: input.form.target };
  if (status === 'cancelled') return { kind: 'stopped', explored: progress?.explored ?? null };
  return { kind: 'exploring', explored: null, statesASecond: 0, ...progress };
};

/** Runs the model checker in a worker. Unmounting stops it. */
export const useModelChecking = (protocol: Protocol, scenario: Scenario) => {
  const [request, setRequest] = useState<Search>();
  const job = useJob(explore, request, { isSearch: true });
  const start = (form: ModelCheckingForm): void => setRequest({ protocol, scenario, form });
  return { state: stateOf(job), start, cancel: job.cancel };
};
