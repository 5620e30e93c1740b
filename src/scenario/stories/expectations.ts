import { isWithheld } from '../../check/changed/requirements.ts';
import { declarationsFor } from '../../check/run/guarantees.ts';
import {
  isVacuouslyTrue,
  isViolated,
  type PropertyVerdict,
} from '../../check/run/property-verdict.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import { COMMON_PROPERTIES } from '../../sim/protocol/criteria.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { closestName } from '../../story/names.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';

/** A verdict and the scenario's expectation of it. */
export interface ReportedVerdict extends PropertyVerdict {
  /** Null if the scenario expects nothing of this property. */
  readonly expected: boolean | null;
  /** Whether this verdict makes the command exit with status 1. */
  readonly fails: boolean;
}

/** All verdicts on a run, and whether the run passes. */
export interface ScenarioJudgement {
  /** Whether the scenario's expectations decide or the protocol's invariants. Guarantees count in both cases. */
  readonly judgedBy: 'expectations' | 'promises';
  readonly asExpected: boolean;
  readonly verdicts: readonly ReportedVerdict[];
}

/** Returns an error message if an expectation names an unknown property, and null otherwise. */
export const wrongExpectation = (
  protocol: Protocol,
  { expectations = [] }: Scenario,
): string | null => {
  const known = [...protocol.monitors.map(({ id }) => id), ...COMMON_PROPERTIES, 'safe'];
  const index = expectations.findIndex(({ verdict }) => !known.includes(verdict));
  const unknown = expectations[index]?.verdict;
  if (unknown === undefined) return null;
  const closest = closestName(unknown, known);
  // The line `expect violates linearizable` is read as two expectations, of which the second names the property.
  const next = known.find((id) => id === expectations[index + 1]?.verdict);
  const advice = closest
    ? `Did you mean "${closest}"?`
    : `To expect a violation, write "expect not ${next ?? 'PROPERTY'}". Run without expectations to list the properties.`;
  return `Expectation ${index + 1} names ${unknown}, which is not a property of ${protocol.title}. ${advice}`;
};

/** Compares a run's verdicts with its scenario's expectations. */
export const compareWithExpectations = (
  { operations, protocol, scenario }: Run,
  judged: readonly PropertyVerdict[],
): ScenarioJudgement => {
  const { expectations = [], expectedValues = [] } = scenario;
  const parameters = parametersOf(protocol, scenario);
  const judgedBy = expectations.length + expectedValues.length > 0 ? 'expectations' : 'promises';
  const { safe } = vocabularyOf(protocol);
  const expectsUnsafe = expectations.some(({ verdict, holds }) => verdict === 'safe' && !holds);
  const verdicts = judged.map((verdict): ReportedVerdict => {
    const { holds, id, kind } = verdict;
    if (isWithheld(protocol, scenario, id))
      return { ...verdict, expected: null, fails: isViolated(verdict) };
    // Whatever is judged in a changed run is a requirement.
    const isOwed = verdict.promised || isChanged(scenario);
    if (judgedBy === 'promises') {
      const isRequired =
        kind === 'always' || declarationsFor(protocol, id, parameters).some((each) => each.holds);
      return {
        ...verdict,
        expected: null,
        fails: isViolated(verdict) && (isRequired || isOwed),
      };
    }
    const stated = expectations.find((each) => each.verdict === id)?.holds ?? null;
    const expected = stated === true && isVacuouslyTrue(verdict, operations.length) ? null : stated;
    // A criterion that the scenario names is listed even if it had nothing to check.
    const { isIrrelevant, ...listed } = verdict;
    const isNamed = isIrrelevant && stated !== null && (kind !== 'always' || !stated);
    const breaksGuarantee =
      verdict.status === 'violated' && isOwed && !(expectsUnsafe && safe.includes(id));
    return {
      ...(isNamed ? listed : verdict),
      expected,
      fails: expected === null ? breaksGuarantee : holds !== expected,
    };
  });
  // `expect not safe` requires that some invariant is violated, without naming it.
  const isSafeAsExpected = expectations.every(({ verdict, holds }) => {
    if (verdict !== 'safe') return true;
    const violated = judged.filter(({ id, status }) => status === 'violated' && safe.includes(id));
    return holds ? !violated.some(isViolated) : violated.length > 0;
  });
  return {
    judgedBy,
    asExpected: isSafeAsExpected && !verdicts.some(({ fails }) => fails),
    verdicts,
  };
};
