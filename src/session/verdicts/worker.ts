import type { PoolWorker } from '../../workers/pool.ts';
import { startWebWorker } from '../../workers/web-workers.ts';
import type { Judged, JudgeRequest, RunNumber } from './messages.ts';

/** The worker handler that checks a run's client history. */
export type JudgeApi = { readonly judge: (request: JudgeRequest) => Promise<Judged | null> };

/** A follower of the worker. */
interface Listener {
  readonly onJudged: (judged: Judged) => void;
  /** The worker has died with all that it was told. `failure` is null if another takes its place. */
  readonly onDeath: (failure: string | null) => void;
}

/** A worker that runs out of memory or closes sends no event, so a silent one counts as dead. */
const FIRST_TIMEOUT_MILLIS = 5_000;
const MAX_TIMEOUT_MILLIS = 60_000;

/** After this many deaths in a row, only the next run starts another worker. */
const MAX_DEATHS = 3;

const FAILURE = 'The consistency checker has stopped. Reload the page.';

/** A browser may refuse to start a worker. Its calls then fail, as those of a dead one do. */
const startOrRefuse = (start: () => PoolWorker<JudgeApi>): PoolWorker<JudgeApi> => {
  try {
    return start();
  } catch (error) {
    return { call: () => Promise.reject(error), stop: () => {} };
  }
};

/** Creates the shared worker that checks client histories. It starts on first use, and again if it dies. */
export const createJudge = (start: () => PoolWorker<JudgeApi> = startWebWorker<JudgeApi>) => {
  const listeners = new Set<Listener>();
  let worker: PoolWorker<JudgeApi> | null = null;
  let runs: RunNumber = 0;
  let deaths = 0;
  let unanswered = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let timeoutMillis = FIRST_TIMEOUT_MILLIS;

  const restart = (error: unknown): void => {
    clearTimeout(timer);
    worker?.stop();
    worker = null;
    unanswered = 0;
    deaths += 1;
    const failure = deaths < MAX_DEATHS ? null : FAILURE;
    if (failure !== null) reportError(error);
    for (const { onDeath } of listeners) onDeath(failure);
  };

  const awaitReply = (): void => {
    clearTimeout(timer);
    if (unanswered === 0) return;
    timer = setTimeout(() => {
      // The history may be hard, or the device slow.
      timeoutMillis = Math.min(2 * timeoutMillis, MAX_TIMEOUT_MILLIS);
      restart(new Error('The consistency checker does not reply.'));
    }, timeoutMillis);
  };

  const publish = (judged: Judged | null): void => {
    unanswered -= 1;
    awaitReply();
    if (judged === null) return;
    deaths = 0;
    for (const { onJudged } of listeners) onJudged(judged);
  };

  return {
    /** Returns a new number that identifies a run to the worker. */
    nextRun: (): RunNumber => {
      if (deaths >= MAX_DEATHS) {
        deaths = 0;
        for (const { onDeath } of listeners) onDeath(null);
      }
      return ++runs;
    },
    tell: (message: JudgeRequest): void => {
      if (deaths >= MAX_DEATHS || (worker === null && message.kind === 'forget')) return;
      worker ??= startOrRefuse(start);
      const asked = worker;
      if (++unanswered === 1) awaitReply();
      // Each of a dead worker's calls fails, and only the first one counts.
      asked.call('judge', message).then(
        (judged) => asked === worker && publish(judged),
        (error: unknown) => asked === worker && restart(error),
      );
    },
    /** Subscribes to the worker's replies and deaths. Returns a function that unsubscribes. */
    hear: (listener: Listener): (() => void) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
};
