import type { Run } from '../../sim/run/run.ts';
import { OperationUpdateTracker } from './increments.ts';
import type { HistoryCheckReply, HistoryCheckRequest, RunId } from './messages.ts';

/** The minimum interval between checks during playback. */
export const MIN_CHECK_INTERVAL_MILLIS = 250;

/** The run members that the checker reads. */
export type RunDataForChecks = Pick<Run, 'operations' | 'eventCount' | 'nowMicros'>;

/** The page services that the scheduler uses. */
export interface CheckSchedulerHost {
  readonly post: (message: HistoryCheckRequest) => void;
  /** Receives verdicts on the run, up to the current time or shortly before. */
  readonly onVerdicts: (judged: HistoryCheckReply) => void;
  /** Returns the wall-clock time in milliseconds. */
  readonly now: () => number;
  /** Schedules a callback after a delay in milliseconds. Returns a function that cancels it. */
  readonly later: (call: () => void, millis: number) => () => void;
}

/**
 * Schedules consistency checks of one run: immediately when paused and a few times per second during
 * playback. At most one check is pending, so a hard history delays only its own verdicts.
 */
export class ConsistencyCheckScheduler {
  readonly #number: RunId;
  readonly #run: RunDataForChecks;
  readonly #page: CheckSchedulerHost;
  #increments: OperationUpdateTracker;
  #question = 0;
  /** The number of the request that the worker has not answered yet, or null. */
  #open: number | null = null;
  #askedEventCount = -1;
  #askedAtMillis = Number.NEGATIVE_INFINITY;
  #isPlaying = false;
  #isSuspended = false;
  #cancel: (() => void) | null = null;

  /** `number` must be unique among the schedulers that share a worker. */
  constructor(number: RunId, run: RunDataForChecks, page: CheckSchedulerHost) {
    this.#number = number;
    this.#increments = new OperationUpdateTracker(number);
    this.#run = run;
    this.#page = page;
  }

  /** Requests a check now, or schedules one if the run is playing. Call this whenever the run may have moved. */
  checkIfDue(isPlaying: boolean): void {
    this.#isPlaying = isPlaying;
    this.#isSuspended = false;
    if (this.#open !== null) return;
    const wait = isPlaying ? this.#askedAtMillis + MIN_CHECK_INTERVAL_MILLIS - this.#page.now() : 0;
    if (wait <= 0) this.#ask();
    else this.#cancel ??= this.#page.later(() => this.#ask(), wait);
  }

  /**
   * Requests no checks until `checkIfDue` is called again. It is used during a seek, whose intermediate moments need no
   * verdicts.
   */
  suspend(): void {
    this.#isSuspended = true;
    this.#askedEventCount = -1;
    this.#cancel?.();
    this.#cancel = null;
  }

  /**
   * Accepts the worker's reply. The reply is dropped if the run has since been rewound to before the events that it
   * covers.
   */
  answer(judged: HistoryCheckReply): void {
    if (judged.run !== this.#number || judged.question !== this.#open) return;
    this.#open = null;
    if (judged.eventCount <= this.#run.eventCount) this.#page.onVerdicts(judged);
    if (!this.#isSuspended) this.checkIfDue(this.#isPlaying);
  }

  /** Starts again with a new worker, which knows nothing of the run. */
  restart(): void {
    this.#increments = new OperationUpdateTracker(this.#number);
    this.#open = null;
    this.#askedEventCount = -1;
    if (!this.#isSuspended) this.checkIfDue(this.#isPlaying);
  }

  /** Tells the worker to discard the run. */
  end(): void {
    this.#cancel?.();
    this.#cancel = null;
    this.#open = null;
    this.#page.post({ kind: 'forget', run: this.#number });
  }

  #ask(): void {
    this.#cancel?.();
    this.#cancel = null;
    const { operations, eventCount, nowMicros } = this.#run;
    const learn = this.#increments.next(operations);
    if (learn === null && eventCount === this.#askedEventCount) return;
    if (learn !== null) this.#page.post(learn);
    this.#question += 1;
    this.#open = this.#question;
    this.#askedEventCount = eventCount;
    this.#askedAtMillis = this.#page.now();
    this.#page.post({
      kind: 'judge',
      run: this.#number,
      question: this.#question,
      eventCount,
      nowMicros,
    });
  }
}
