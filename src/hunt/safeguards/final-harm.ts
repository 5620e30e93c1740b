import { judgeRun } from '../../check/run/judge-run.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { type DescribedViolation, firstHarm, safetyRequirementsOf } from './harm.ts';

/** Returns the time at which a comparison must end for a harm to be its last step. */
export const endMicrosOf = ({ atMicros }: Pick<DescribedViolation, 'atMicros'>): Micros =>
  atMicros + 1;

/**
 * Returns the harm that a run without a rule has only just suffered, if any. A link holds nothing but two runs and
 * their end, so that end is what says that they close on a harm. Of several, the rule's own property comes first.
 */
export const findFinalHarm = (real: Run, altered: Run): DescribedViolation | undefined => {
  const { broken, nowMicros, protocol, scenario } = altered;
  const rule = scenario.rulesOff?.find((id) => !real.scenario.rulesOff?.includes(id));
  if (rule === undefined) return undefined;
  const own = protocol.ruleScenarios?.().find((each) => each.rule === rule)?.breaks;
  const required = safetyRequirementsOf(protocol);
  const others = broken.map(({ monitor }) => monitor.id).filter((id) => required.includes(id));
  return (own === undefined ? others : [own, ...others])
    .map((id) => firstHarm(judgeRun(altered, { properties: [id] })))
    .find((harm) => harm !== undefined && endMicrosOf(harm) === nowMicros);
};
