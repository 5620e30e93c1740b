import type { EvidencePlace } from '../sim/protocol/monitor.ts';

/** An ordering constraint between two operations, and its source. */
export interface OrderEdge {
  readonly before: string;
  readonly after: string;
  /**
   * - `real-time`: the first completed before the second was invoked.
   * - `session`: one client issued them in this order.
   * - `reads-from`: the second observed the first's write.
   */
  readonly because: 'real-time' | 'session' | 'reads-from';
}

/** An operation's linearization point, between its invocation and response. */
export interface EffectPoint {
  readonly id: string;
  readonly atMicros: number;
}

/** A counterexample and its explanation. */
export interface CheckerViolation {
  readonly kind: 'violated';
  /**
   * A minimal set of operations that cannot be explained together, in invocation order. This holds
   * even if every other operation is optional: it may take effect between its invocation and
   * response for a real-time criterion, and otherwise at any time. Failed operations never take
   * effect; one that would have explained the response is listed too.
   */
  readonly operations: readonly string[];
  /**
   * False if minimisation ran out of budget. `operations` is then only the blamed one, or not
   * minimal.
   */
  readonly isSmallest?: boolean;
  /** The transitive reduction of the partial order over those operations. */
  readonly tried: readonly OrderEdge[];
  /** The explanation, without its final full stop: "c2 read x = 3 after c1 had read x = 7". */
  readonly sentence: string;
  /** The time of the response that caused the violation. */
  readonly firstBrokenAtMicros: number;
  /** Whether a non-empty initial value would explain the history. */
  readonly restsOnEmptyStart?: boolean;
  /** A condition outside every guarantee that explains the violation, as a clause. */
  readonly excuse?: string;
  /** For divergence: two replicas that differ, with the key if it is known. */
  readonly at?: readonly EvidencePlace[];
}

/** A key that a criterion cannot check, with the reason. */
export interface UncheckedKey {
  readonly key: string;
  readonly reason: string;
}

/**
 * A checker's result.
 *
 * - `holds`: `order` is a witness, the operation IDs in an order that explains every response, and
 *   `effects` are their linearization points. Both are empty for criteria without a single witness
 *   order; `effects` is also empty if the order ignores real time. The witness includes an
 *   operation with an unknown outcome only if it is needed.
 * - `undecided`: the budget ran out after `steps` steps, so nothing is claimed.
 * - `doesNotApply`: the criterion cannot check this history, for the given reason.
 */
export type CriterionVerdict =
  | {
      readonly kind: 'holds';
      readonly order: readonly string[];
      readonly effects: readonly EffectPoint[];
      /** The keys that were not checked. */
      readonly silent: readonly UncheckedKey[];
      /** The number of cases examined, and a phrase that describes them. */
      readonly evidence?: { readonly count: number; readonly text: string };
    }
  | CheckerViolation
  | { readonly kind: 'undecided'; readonly steps: number }
  | {
      readonly kind: 'doesNotApply';
      readonly reason: string;
      /** Set if no violation was found, but there was no case to examine, some were left out, or there can be none. */
      readonly unjudged?: 'vacuous' | 'partial' | 'irrelevant';
    };

/** The verdict for a criterion that holds without a single witness order. */
export const HOLDS: CriterionVerdict = { kind: 'holds', order: [], effects: [], silent: [] };

/** Returns `holds` with a list of unchecked keys, or `doesNotApply` if no key was checked. */
export const holdsExcept = (silent: readonly UncheckedKey[], keys: number): CriterionVerdict => {
  const [first] = silent;
  return first !== undefined && silent.length >= keys
    ? { kind: 'doesNotApply', reason: first.reason }
    : { ...HOLDS, silent };
};

/** Returns a clause that names the unchecked keys. */
export const describeLeftOut = (silent: readonly UncheckedKey[]): string =>
  `the check left out ${silent
    .map(({ key, reason }) => `${key === '' ? 'the object' : key} (${reason})`)
    .join(', ')}`;
