/* Scores the problems that have a time to minimise. */

import { formatAlternatives } from '../../kit/presentation/words.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import type { DesignReport } from './judge-design.ts';
import {
  type DesignProblem,
  type DesignRequirement,
  describeCoverage,
  type Objective,
  type PreparedProblem,
} from './problem.ts';

type AnyProblem = DesignProblem & Pick<PreparedProblem, 'objective'>;

const toRequirement = (objective: Objective): DesignRequirement => ({
  kind: 'time',
  ...objective,
  limitMillis: Number.MAX_SAFE_INTEGER,
});

/** Lists what to judge: the requirements, and then any objective as a time without a limit. */
export const listJudged = ({
  objective,
  requirements,
}: AnyProblem): readonly DesignRequirement[] =>
  objective ? [...requirements, toRequirement(objective)] : requirements;

/** Returns the objective's time in a report on `listJudged`. There is none while a user gets no answer. */
export const timeMillisOf = (
  { requirements }: DesignProblem,
  report: DesignReport | undefined,
): number | undefined => {
  const micros = report?.verdicts[requirements.length]?.worstMicros;
  return micros === undefined ? undefined : Math.round(micros / 1_000);
};

/** Words an objective as an instruction. */
export const describeObjective = (objective: Objective): string => {
  const { failures, request, users } = objective;
  const outage = failures.length > 0 ? ' The outage itself does not count.' : '';
  return `Minimise the slowest ${request} in ${formatAlternatives(users.map(formatRegion))}${describeCoverage(toRequirement(objective))}.${outage}`;
};

/** Designs that travel the same distances differ by less than this, through their disks and local hops. */
const SAME_IDEA_MILLIS = 6;

/** Returns the index of the solution that is the next improvement on a time, or -1 if none is known. */
export const findImprovement = (
  { solutions }: Pick<PreparedProblem, 'solutions'>,
  reachedMillis = Number.POSITIVE_INFINITY,
): number =>
  solutions.findIndex(
    ({ timeMillis = 0 }, index) =>
      timeMillis + (index < solutions.length - 1 ? SAME_IDEA_MILLIS : 0) < reachedMillis,
  );
