import { createStore, type StoreApi } from 'zustand/vanilla';
import { createOwner, loadAndApply } from './owner.ts';
import type { Handlers, PoolWorker } from './pool.ts';
import { countWorkers, startWebWorker } from './web-workers.ts';

/** The minimum interval between renders of a job's progress. */
const PROGRESS_MILLIS = 100;

/** The services of a running job. Its workers are terminated when it ends, fails or is cancelled. */
export interface JobContext<Progress> {
  readonly signal: AbortSignal;
  /** Publishes all progress so far, which may include partial results. Only the last of a burst is shown. */
  readonly report: (progress: Progress) => void;
  readonly startWorker: <Api extends Handlers>() => PoolWorker<Api>;
  /** Starts one worker per spare core. */
  readonly startWorkers: <Api extends Handlers>() => readonly PoolWorker<Api>[];
  /** The last progress of the previous input, whose parts the work may reuse. */
  readonly previous: Progress | undefined;
}

/** A long computation. */
export type LongComputation<Input, Progress, Result> = (
  input: Input,
  context: JobContext<Progress>,
) => Promise<Result>;

/** A job's state. All of it belongs to `input`, and the progress remains when the job stops. */
export interface JobState<Input, Progress, Result> {
  readonly status: 'idle' | 'running' | 'done' | 'cancelled' | 'failed';
  readonly input?: Input;
  readonly progress?: Progress;
  readonly result?: Result;
  readonly error?: string;
}

/** Runs a computation for one input at a time. */
export interface SingleInputJob<Input, Progress, Result> {
  readonly store: StoreApi<JobState<Input, Progress, Result>>;
  /** Cancels the previous input and starts this one. Resolves when it ends, fails or is cancelled. */
  readonly start: (input: Input) => Promise<void>;
  readonly cancel: () => void;
}

/** Creates an idle job. */
export const createJob = <Input, Progress, Result>(
  work: LongComputation<Input, Progress, Result>,
): SingleInputJob<Input, Progress, Result> => {
  type State = JobState<Input, Progress, Result>;
  const store = createStore<State>(() => ({ status: 'idle' }));
  const owner = createOwner();
  const start = (input: Input): Promise<void> =>
    new Promise((resolve) => {
      const signal = owner.begin();
      const { input: lastInput, progress: previous } = store.getState();
      const workers: Pick<PoolWorker<Handlers>, 'stop'>[] = [];
      // Resuming the same input keeps its partial results on screen.
      const isResumed = input === lastInput && previous !== undefined;
      let state: State = { status: 'running', input, ...(isResumed && { progress: previous }) };
      let timer: ReturnType<typeof setTimeout> | undefined;
      const publish = (): void => {
        clearTimeout(timer);
        timer = undefined;
        store.setState(state, true);
      };
      const finish = (ending: State): void => {
        if (state.status !== 'running') return;
        state = { ...state, ...ending };
        for (const worker of workers) worker.stop();
        publish();
        resolve();
      };
      const report = (progress: Progress): void => {
        if (state.status !== 'running') return;
        const isFirst = state.progress === undefined;
        state = { ...state, progress };
        if (isFirst) publish();
        else timer ??= setTimeout(publish, PROGRESS_MILLIS);
      };
      const startWorker = <Api extends Handlers>(): PoolWorker<Api> => {
        signal.throwIfAborted();
        const worker = startWebWorker<Api>();
        workers.push(worker);
        return worker;
      };
      const startWorkers = <Api extends Handlers>(): readonly PoolWorker<Api>[] =>
        Array.from({ length: countWorkers() }, startWorker<Api>);
      signal.addEventListener('abort', () => finish({ status: 'cancelled' }));
      publish();
      void loadAndApply(
        signal,
        () => work(input, { signal, report, startWorker, startWorkers, previous }),
        (result) => finish({ status: 'done', result }),
        (error) =>
          finish({
            status: 'failed',
            error: error instanceof Error ? error.message : String(error),
          }),
      );
    });
  return { store, start, cancel: owner.abort };
};
