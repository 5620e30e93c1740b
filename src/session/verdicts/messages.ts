import type { CheckResult } from '../../check/check-result.ts';
import type { HistoryOperation } from '../../check/history.ts';
import type { Criterion } from '../../check/judge.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';

/* Messages between the page and the worker that checks client histories. They are plain data,
   suitable for structured cloning. */

/** Identifies a run for the lifetime of the page. */
export type RunId = number;

/** An operation with the events that began and ended it. */
export interface OperationWithEvents {
  readonly id: OperationId;
  /** Null if the operation is not on a single key. No criterion can then check the history. */
  readonly operation: HistoryOperation | null;
  readonly invokedAtMicros: Micros;
  readonly completedAtMicros: Micros | null;
  readonly invokedByEvent: number;
  readonly completedByEvent: number | null;
}

/** A message from the page to the checker worker. */
export type HistoryCheckRequest =
  /**
   * Updates the worker's copy of a run's operations. `changes` has the new or changed operations with their indices,
   * and `length` is the new total.
   */
  | {
      readonly kind: 'learn';
      readonly run: RunId;
      readonly length: number;
      readonly changes: readonly {
        readonly place: number;
        readonly operation: OperationWithEvents;
      }[];
    }
  /** Requests verdicts on the run as of `eventCount` events, at `nowMicros`. */
  | {
      readonly kind: 'judge';
      readonly run: RunId;
      readonly question: number;
      readonly eventCount: number;
      readonly nowMicros: Micros;
    }
  | { readonly kind: 'forget'; readonly run: RunId };

/** The result of checking a history against one criterion. */
export type HistoryVerdict = { readonly criterion: Criterion } & CheckResult;

/** The worker's reply to a `judge` request. */
export interface HistoryCheckReply {
  readonly kind: 'judged';
  readonly run: RunId;
  readonly question: number;
  readonly eventCount: number;
  /** One verdict per criterion, from strongest to weakest. */
  readonly verdicts: readonly HistoryVerdict[];
  /** The number of acknowledged writes that reads show to be lost. */
  readonly lostWrites: number;
  /** The IDs of the lost writes. The page adds this field, and not the worker. */
  readonly lostRequests?: readonly OperationId[];
  /**
   * The linearization points, if the history is linearizable: operation indices in order, and their
   * times.
   */
  readonly effectPlaces: Uint32Array;
  readonly effectMicros: Float64Array;
}
