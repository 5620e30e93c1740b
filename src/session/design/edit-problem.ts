/* The changes that a lecturer can make to a problem. Each keeps it valid. */

import { type LinkedProblem, type OwnProblem, problemLimits } from '../../course/design/address.ts';
import type { DesignProblem, DesignRequirement } from '../../course/design/problem.ts';
import type { WorldRegion } from '../../sim/scenario/world-regions.ts';
import { parseMicros } from '../../text/time.ts';

/** Parses a time limit, such as `100`, `100 ms` or `0,1 s`. Returns null unless it is allowed. */
export const parseLimitMillis = (typed: string): number | null => {
  const millis = (parseMicros(typed, 'ms') ?? 0) / 1_000;
  const isAllowed = Number.isInteger(millis) && millis >= 1 && millis <= problemLimits.limitMillis;
  return isAllowed ? millis : null;
};

/** Changes a problem. A built-in problem loses its hints, solutions and record time, which may no longer be right. */
export const editProblem = (
  { requirements, start, title, users }: LinkedProblem['problem'],
  changes: Partial<OwnProblem>,
): OwnProblem => ({ title, users, requirements, start, ...changes });

/** Returns the change that gives a problem other users. A requirement that loses all its users applies to those that remain. */
export const problemUsersChange = (
  { requirements }: DesignProblem,
  users: readonly WorldRegion[],
): Partial<OwnProblem> => ({
  users,
  requirements: requirements.map((each) => {
    if (!('users' in each)) return each;
    const kept = each.users.filter((user) => users.includes(user));
    return { ...each, users: kept.length > 0 ? kept : users };
  }),
});

const USUAL_LIMIT_MILLIS = 100;

/**
 * Lists the requirements that can be added to a problem, one of each kind. Empty if the problem already has the maximum
 * number.
 */
export const listNewRequirements = ({
  requirements,
  users,
}: DesignProblem): readonly {
  readonly label: string;
  readonly requirement: DesignRequirement;
}[] => {
  const failures = ['server-destroyed'] as const;
  const limitMillis = USUAL_LIMIT_MILLIS;
  if (requirements.length >= problemLimits.requirements) return [];
  return [
    {
      label: 'A time limit',
      requirement: { kind: 'time', request: 'write', users, limitMillis, failures: [] },
    },
    {
      label: 'Service goes on',
      requirement: { kind: 'service', requests: ['write', 'read'], users, failures },
    },
    { label: 'No saved write is lost', requirement: { kind: 'no-loss', failures } },
    { label: 'No read misses a saved write', requirement: { kind: 'fresh-reads', failures: [] } },
  ];
};
