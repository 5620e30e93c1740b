import type { Micros } from '../../sim/data/time.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';
import type { Run } from '../../sim/run/run.ts';
import { usualMessageDelayOf } from '../cluster/delay.ts';

/** A violation as the stage marks it. */
export interface MarkedViolation {
  /** The property's ID and title, as in its verdict. */
  readonly id: string;
  readonly title: string;
  /** The violation in a few plain words: "Two leaders in one term". */
  readonly label: string;
  readonly sentence: string;
  readonly atMicros: Micros;
  /** Set if the protocol allows the anomaly, or the run has broken an assumption. */
  readonly isExpected: boolean;
  /** True if the violation is shown in amber instead of red. */
  readonly isMild: boolean;
  /** True if the property is a lemma: a step in the proof of another property. */
  readonly isLemma: boolean;
  /** True if the violation has a label of its own. False if `label` only quotes the property's title. */
  readonly isWorded: boolean;
  /** The places on the stage that show the violation, the newest last. Null once the cluster has moved on. */
  readonly evidence: readonly EvidencePlace[] | null;
  /** True once the label may no longer be true, which can be before `evidence` becomes null. */
  readonly isOver: boolean;
}

/** Returns whether a violation is at most one message delay old, so that its reply may still be on its way. */
export const isRecentViolation = (run: Run, atMicros: Micros): boolean =>
  run.nowMicros <= atMicros + usualMessageDelayOf(run.scenario);

/**
 * Returns whether a run is at the very instant of a violation. A failure to converge is a lasting state, and has no
 * instant.
 */
export const isAtInstantOfViolation = (run: Run, { atMicros, id }: MarkedViolation): boolean =>
  id !== 'convergence' && run.nowMicros <= atMicros + 1;

/** Returns whether a run's story expects this property to be violated. */
export const storyExpectsViolation = ({ scenario }: Run, id: string): boolean =>
  scenario.expectations?.some(({ holds, verdict }) => verdict === id && !holds) === true;

/**
 * Returns a violation's label, adding “(expected)” if a broken assumption is the cause. Red alone would suggest a bug.
 */
export const formatViolationLabel = ({ isExpected, isMild, label }: MarkedViolation): string =>
  isExpected && !isMild ? `${label} (expected)` : label;
