import type { PoolWorker } from '../../workers/pool.ts';
import { startWebWorker } from '../../workers/web-workers.ts';
import type { HistoryCheckReply, HistoryCheckRequest, RunId } from './messages.ts';

/** The worker handler that checks a run's client history. */
export type HistoryCheckWorkerApi = {
  readonly judge: (request: HistoryCheckRequest) => Promise<HistoryCheckReply | null>;
};

/** A subscriber to the worker's results. */
interface Listener {
  readonly onJudged: (judged: HistoryCheckReply) => void;
  /**
   * Called when the worker has died, losing everything that was sent to it. `failure` is null if a new worker will
   * replace it, and otherwise an error message.
   */
  readonly onDeath: (failure: string | null) => void;
}

/**
 * How long to wait for a reply before treating the worker as dead. A worker that runs out of memory or closes fires no
 * event. The timeout doubles after each expiry, up to `MAX_TIMEOUT_MILLIS`.
 */
const FIRST_TIMEOUT_MILLIS = 5_000;
const MAX_TIMEOUT_MILLIS = 60_000;

/** After the worker has died this many times in a row, no new worker is started until the next run opens. */
const MAX_DEATHS = 3;

const FAILURE = 'The consistency checker has stopped. Reload the page.';

/** Starts a worker. If the browser refuses, returns a stand-in whose calls all fail, like those of a dead worker. */
const startOrRefuse = (
  start: () => PoolWorker<HistoryCheckWorkerApi>,
): PoolWorker<HistoryCheckWorkerApi> => {
  try {
    return start();
  } catch (error) {
    return { call: () => Promise.reject(error), stop: () => {} };
  }
};

/** Creates the shared worker that checks client histories. It starts on first use, and again if it dies. */
export const createHistoryCheckWorker = (
  start: () => PoolWorker<HistoryCheckWorkerApi> = startWebWorker<HistoryCheckWorkerApi>,
) => {
  const listeners = new Set<Listener>();
  let worker: PoolWorker<HistoryCheckWorkerApi> | null = null;
  let runs: RunId = 0;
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
      // Allow longer next time, since the history may be hard to check, or the device slow.
      timeoutMillis = Math.min(2 * timeoutMillis, MAX_TIMEOUT_MILLIS);
      restart(new Error('The consistency checker does not reply.'));
    }, timeoutMillis);
  };

  const publish = (judged: HistoryCheckReply | null): void => {
    unanswered -= 1;
    awaitReply();
    if (judged === null) return;
    deaths = 0;
    for (const { onJudged } of listeners) onJudged(judged);
  };

  return {
    /** Returns a new number that identifies a run to the worker. */
    nextRun: (): RunId => {
      if (deaths >= MAX_DEATHS) {
        deaths = 0;
        for (const { onDeath } of listeners) onDeath(null);
      }
      return ++runs;
    },
    tell: (message: HistoryCheckRequest): void => {
      if (deaths >= MAX_DEATHS || (worker === null && message.kind === 'forget')) return;
      worker ??= startOrRefuse(start);
      const asked = worker;
      if (++unanswered === 1) awaitReply();
      // Ignore a worker that has been replaced. All of a dead worker's calls fail, and only the first failure should
      // restart it.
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
