import type { Micros } from '../../sim/data/time.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** An explanation stops after this many replays, or once they have taken this many events. */
export const WHY_BUDGET = { replays: 200, events: 4_000_000 } as const;

/** A result to explain: a violated property, which may be `no-lost-writes`, a request without a reply, or a bad ending. */
export interface ResultToExplain {
  readonly kind: 'violation' | 'blocked' | 'ending';
  /** The ID of the property or the request. For an ending, its harm and subject: `damage:c1#1`, `blocked:cluster`. */
  readonly id: string;
}

/** Asks why a scenario has a result at `nowMicros`. */
export interface WhyRequest {
  readonly scenario: Scenario;
  readonly result: ResultToExplain;
  readonly nowMicros: Micros;
}

/** A fault or a switched-off rule without which the rest of its set does not produce the result. */
export interface Cause {
  /** The ID of a changed blank, which counts as a `rule`. */
  readonly blank?: string;
  readonly kind: 'fault' | 'rule';
  /** Such as `crash n1 at 1.000 s`. */
  readonly label: string;
  /** Whether removing it alone from the whole run prevents the result; null if the budget ran out, or after an `error`. */
  readonly isNecessary: boolean | null;
  /** The error in a user's code that ends the whole run without it. */
  readonly error?: string;
  /** Replays of its set without it under other seeds, and how many of them had the result anyway. */
  readonly otherSeeds: { readonly replays: number; readonly results: number };
  /** The runs with it and without it. They have only the faults of its set. */
  readonly runs: readonly [Scenario, Scenario];
}

/** Faults and switched-off rules that produce the result without the other faults. Empty if it needs none. */
export interface SufficientSet {
  readonly causes: readonly Cause[];
  /** The kinds of action that its replays keep as well, such as "requests" and "restarts". */
  readonly kept: readonly string[];
  /** When the result occurs with only these. */
  readonly atMicros: Micros;
}

/** Another setup in which the actions of the sets do not produce the result. */
export interface AlternativeSetup {
  /** `setting` restores a default, so the result needs the run's own value. `mode` is another value of a mode, or a larger cluster. */
  readonly kind: 'setting' | 'mode';
  /** The run's own setting and the other, as phrases that follow "with". */
  readonly own: string;
  readonly other: string;
  /** How the run ends in the other setup; null under a workload. */
  readonly ending: string | null;
  readonly runs: readonly [Scenario, Scenario];
}

/** What the replays showed about a result. */
export interface Explanation {
  readonly result: ResultToExplain;
  readonly atMicros: Micros;
  /** The end of each replay. */
  readonly untilMicros: Micros;
  readonly sets: readonly SufficientSet[];
  /** Labels of faults of which any as many as the first set has are enough; empty if there is no such choice. */
  readonly interchangeable: readonly string[];
  readonly alternatives: readonly AlternativeSetup[];
  /** How the run ends with only the first set; null under a workload. */
  readonly ending: string | null;
  /** The labels of the earlier faults and switched-off rules that are in no set. */
  readonly unneeded: readonly string[];
  readonly replays: number;
  /** False if the budget ran out, so that a set may not be minimal. */
  readonly isComplete: boolean;
  /** The first error in a user's code that ended a replay. Such a replay shows nothing, so a set may not be minimal. */
  readonly error?: string;
}

/** The worker handler. It reports the number of replays so far. */
export type WhyApi = {
  readonly explain: (
    request: WhyRequest,
    report: (replays: number) => void,
  ) => Promise<Explanation | null>;
};
