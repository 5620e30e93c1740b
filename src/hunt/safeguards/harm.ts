import { isViolated, type PropertyVerdict } from '../../check/run/property-verdict.ts';
import type { RuleId } from '../../sim/data/identifiers.ts';
import { CRITERIA } from '../../sim/protocol/criteria.ts';
import type { Monitor } from '../../sim/protocol/monitor.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** A history that takes more search steps than this is undecided, and so shows nothing. */
export const BUDGET_STEPS = 20_000;

const isSafetyRequirement = (monitor: Monitor): boolean =>
  monitor.kind === 'always' &&
  !monitor.isInternal &&
  !monitor.isInvariant &&
  (monitor.isTimedSafety || !(monitor.isAboutTime || monitor.boundMicros));

/** Returns the IDs of the properties whose violation is a harm: neither deadlines nor lemmas. */
export const safetyRequirementsOf = ({ monitors }: Protocol): readonly string[] => [
  ...monitors.filter(isSafetyRequirement).map(({ id }) => id),
  ...CRITERIA,
];

/**
 * Returns the IDs of the properties that a run keeps and may owe to a rule: the guaranteed ones, and the one that the
 * rule's own story violates. SWIM guarantees no accuracy, but that is what its indirect probes are for.
 */
export const keptProperties = (
  protocol: Protocol,
  verdicts: readonly PropertyVerdict[],
  rule: RuleId,
): readonly string[] => {
  const own = protocol.ruleScenarios?.().find((each) => each.rule === rule)?.breaks;
  return verdicts
    .filter(
      ({ kind, status }) =>
        status !== 'violated' && !(kind === 'history' && status === 'undecided'),
    )
    .filter(({ id, promised }) => promised || id === own)
    .map(({ id }) => id);
};

/** A violation with its time and its words. */
export type DescribedViolation = PropertyVerdict & {
  readonly atMicros: number;
  readonly sentence: string;
};

/** Returns the earliest violation. */
export const firstHarm = (verdicts: readonly PropertyVerdict[]): DescribedViolation | undefined =>
  verdicts
    .filter(
      (each): each is DescribedViolation =>
        isViolated(each) && each.atMicros !== null && each.sentence !== null,
    )
    .sort((one, other) => one.atMicros - other.atMicros)[0];
