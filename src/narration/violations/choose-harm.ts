import { detectsLostWrites } from '../../check/run/guarantees.ts';
import { checkProperties } from '../../check/run/judge-run.ts';
import type { CheckResults } from '../../check/run/property-verdict.ts';
import { withoutAssumption } from '../../sim/protocol/assumptions.ts';
import type { Monitor } from '../../sim/protocol/monitor.ts';
import type { Run } from '../../sim/run/run.ts';
import { violationsOf } from '../outcomes/run-outcomes.ts';
import { listClientHarms } from './client-harms.ts';
import { isInstantOf, isStoryAbout, type MarkedHarm } from './marked-harm.ts';
import { hasEvidenceChanged, standingEvidence } from './standing-evidence.ts';

const BUDGET_STEPS = 100_000;

const isDeadline = ({ boundMicros, isAboutTime, isTimedSafety }: Monitor): boolean =>
  Boolean(isAboutTime || boundMicros) && !isTimedSafety;

const listMonitorHarms = (run: Run): readonly MarkedHarm[] => {
  const outcomes = violationsOf(run);
  return run.broken.flatMap((finding, index) => {
    const { atEvent, atMicros, monitor, violation } = finding;
    if (atEvent >= run.eventCount || isDeadline(monitor)) return [];
    const evidence = standingEvidence(run, finding);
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

/** In a story about another property, a lemma would announce the harm a step early. */
const isLemmaShown = (run: Run, { id, isWorded }: MarkedHarm): boolean =>
  isStoryAbout(run, id) ||
  (isWorded && (run.scenario.expectations ?? []).every(({ holds }) => holds));

interface HarmOptions {
  /** The property that a caption names. If it is violated, it is chosen. */
  readonly property?: string | undefined;
  /** The checkers' results, if the caller has them. Otherwise the run is checked. */
  readonly results?: CheckResults;
}

/** Returns the one violation to mark at a run's current moment, or null. Missed deadlines are not marked. */
export const harmAt = (
  run: Run,
  { property, results = checkProperties(run, { budgetSteps: BUDGET_STEPS }) }: HarmOptions = {},
): MarkedHarm | null => {
  const all = [...listMonitorHarms(run), ...listClientHarms(run, results, property)];
  const shown = all.filter((harm) => !harm.isLemma || isLemmaShown(run, harm));
  // Nothing changes on the stage when a write is doomed, so its label would only flash over that of its cause.
  const hasStandingCause = (harm: MarkedHarm): boolean =>
    harm.id === 'no-lost-writes' &&
    shown.some(
      ({ atMicros, evidence, isExpected }) =>
        atMicros < harm.atMicros && evidence !== null && isExpected === harm.isExpected,
    );
  // A broken guarantee is told from its start. Of past anomalies, "declared failed" says more than the earlier "suspected".
  const order = ({ atMicros, evidence, isExpected }: MarkedHarm): number =>
    isExpected && evidence === null ? -atMicros : atMicros;
  const rank = (harm: MarkedHarm): number =>
    [
      !harm.isExpected,
      !harm.isMild,
      isInstantOf(run, harm) && !hasStandingCause(harm),
      harm.evidence !== null,
      isStoryAbout(run, harm.id),
      !harm.isLemma,
      harm.isWorded,
    ].reduce((sum, isTrue) => 2 * sum + Number(isTrue), 0);
  // `no-lost-writes` repeats a durability monitor's finding, and may also name the write.
  const repeated = (results.lostRequests?.length ? run.broken : [])
    .filter(({ monitor }) => detectsLostWrites(monitor) || monitor.about === 'acknowledged-writes')
    .map(({ monitor }) => monitor.id);
  const isRepeated = ({ id }: MarkedHarm): number => Number(repeated.includes(id));
  const [best = null] = shown.toSorted(
    (a, b) => rank(b) - rank(a) || order(a) - order(b) || isRepeated(a) - isRepeated(b),
  );
  return all.find(({ id }) => id === property) ?? best;
};
