import { detectsLostWrites } from '../../check/run/guarantees.ts';
import { checkProperties } from '../../check/run/judge-run.ts';
import type { CheckResults } from '../../check/run/property-verdict.ts';
import { withoutAssumption } from '../../sim/protocol/assumptions.ts';
import type { Monitor } from '../../sim/protocol/monitor.ts';
import type { Run } from '../../sim/run/run.ts';
import { violationOutcomesOf } from '../outcomes/run-outcomes.ts';
import { listClientVisibleViolations } from './client-harms.ts';
import {
  isAtInstantOfViolation,
  type MarkedViolation,
  storyExpectsViolation,
} from './marked-harm.ts';
import { evidenceIfUnchanged, hasEvidenceChanged } from './unchanged-evidence.ts';

const BUDGET_STEPS = 100_000;

const isDeadline = ({ boundMicros, isAboutTime, isTimedSafety }: Monitor): boolean =>
  Boolean(isAboutTime || boundMicros) && !isTimedSafety;

const listMonitorHarms = (run: Run): readonly MarkedViolation[] => {
  const outcomes = violationOutcomesOf(run);
  return run.broken.flatMap((finding, index) => {
    const { atEvent, atMicros, monitor, violation } = finding;
    if (atEvent >= run.eventCount || isDeadline(monitor)) return [];
    const evidence = evidenceIfUnchanged(run, finding);
    return {
      id: monitor.id,
      title: monitor.title,
      label: violation.label || `Violated: “${monitor.title}”`,
      sentence: withoutAssumption(violation.sentence),
      atMicros,
      isExpected: outcomes[index]?.isExpected === true,
      isMild: outcomes[index]?.isMild === true,
      isLemma: Boolean(monitor.isInternal || monitor.isInvariant),
      isWorded: Boolean(violation.label),
      evidence,
      isOver: evidence === null || hasEvidenceChanged(run, finding),
    };
  });
};

/**
 * Whether to show the violation of a lemma (a step in the proof of another property). It is hidden in a story about
 * another property, where it would give away the violation a step early.
 */
const isLemmaShown = (run: Run, { id, isWorded }: MarkedViolation): boolean =>
  storyExpectsViolation(run, id) ||
  (isWorded && (run.scenario.expectations ?? []).every(({ holds }) => holds));

interface HarmOptions {
  /** The ID of the property that a caption names. If that property is violated, its violation is chosen. */
  readonly property?: string | undefined;
  /** The checkers' results, if the caller has them. Otherwise the run is checked. */
  readonly results?: CheckResults;
}

/**
 * Returns the one violation that the stage should mark at a run's current moment, or null. Missed deadlines are not
 * marked.
 */
export const violationToMarkAt = (
  run: Run,
  { property, results = checkProperties(run, { budgetSteps: BUDGET_STEPS }) }: HarmOptions = {},
): MarkedViolation | null => {
  const all = [...listMonitorHarms(run), ...listClientVisibleViolations(run, results, property)];
  const shown = all.filter((harm) => !harm.isLemma || isLemmaShown(run, harm));
  // Whether a lost write has an earlier violation, its cause, still visible on the stage. Nothing on the stage changes
  // when a write becomes doomed, so its label would only flash briefly over the label of the cause.
  const hasStandingCause = (harm: MarkedViolation): boolean =>
    harm.id === 'no-lost-writes' &&
    shown.some(
      ({ atMicros, evidence, isExpected }) =>
        atMicros < harm.atMicros && evidence !== null && isExpected === harm.isExpected,
    );
  // Break ties by taking the earliest violation, except among expected violations that are over. There the latest says
  // more, as "declared failed" does after "suspected".
  const order = ({ atMicros, evidence, isExpected }: MarkedViolation): number =>
    isExpected && evidence === null ? -atMicros : atMicros;
  const rank = (harm: MarkedViolation): number =>
    [
      !harm.isExpected,
      !harm.isMild,
      isAtInstantOfViolation(run, harm) && !hasStandingCause(harm),
      harm.evidence !== null,
      storyExpectsViolation(run, harm.id),
      !harm.isLemma,
      harm.isWorded,
    ].reduce((sum, isTrue) => 2 * sum + Number(isTrue), 0);
  // If a durability monitor and `no-lost-writes` report the same loss, prefer `no-lost-writes`, which may also name the
  // write.
  const repeated = (results.lostRequests?.length ? run.broken : [])
    .filter(({ monitor }) => detectsLostWrites(monitor) || monitor.about === 'acknowledged-writes')
    .map(({ monitor }) => monitor.id);
  const isRepeated = ({ id }: MarkedViolation): number => Number(repeated.includes(id));
  const [best = null] = shown.toSorted(
    (a, b) => rank(b) - rank(a) || order(a) - order(b) || isRepeated(a) - isRepeated(b),
  );
  return all.find(({ id }) => id === property) ?? best;
};
