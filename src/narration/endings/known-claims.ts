/**
 * Finds the claims (statements) of an ending that were already true before its action, so that the caption does not
 * present them as the action's effect.
 */

import type { ClusterView, Phases } from '../../sim/protocol/phases.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';
import { judgeRequestResult } from '../model/result.ts';
import type { NarrationStop } from '../model/stop.ts';
import { clusterConditionOf } from './fates.ts';

const hasFault = ({ running, servers, world }: ClusterView<never>): boolean =>
  running.length < servers.length ||
  world.cutLinks().length > 0 ||
  world.badNetwork?.canHeal === true;

/**
 * Returns the cluster's condition before the action, if it counts as already known. It does not if the cluster was
 * healthy, since the caption after the first fault should say why that fault is tolerated. Nor does it if steps follow
 * a fault or repair, since they may have brought the condition about anew.
 */
export const clusterConditionBeforeActionOf = (
  phases: Phases<never>,
  before: ClusterView<never>,
  [firstStop, step]: readonly NarrationStop[],
): CaptionClaim | null => {
  if (!hasFault(before) || (step && firstStop?.kind !== 'request')) return null;
  // Some conditions, such as Casper's, are reported only once there has been progress since the last action. So try
  // again, counting from the first action.
  return (
    clusterConditionOf(phases, before) ??
    clusterConditionOf(phases, { ...before, actedAtMicros: before.firstActedAtMicros })
  );
};

/**
 * Returns a key for comparing claims. Two claims about a request get the same key if they differ only in which servers
 * store it.
 */
const identify = (claim: CaptionClaim): string => {
  const { request, result, text } = claim;
  return request
    ? [
        request.id,
        result?.reply,
        judgeRequestResult(result).status,
        harmOfClaim(claim),
        result?.isIncomplete,
      ].join()
    : text;
};

/** Returns the claims that repeat one of the `fates` or the `condition` from before the action. */
export const findUnchangedClaims = (
  claims: readonly CaptionClaim[],
  fates: readonly CaptionClaim[],
  condition: CaptionClaim | null,
): readonly CaptionClaim[] => {
  const earlier = (condition ? [...fates, condition] : fates).map(identify);
  return claims.filter((claim) => earlier.includes(identify(claim)));
};

/**
 * Removes `known` claims that would distract: a request's old result when a returning server is the news, and an old
 * condition next to a refused request, unless that condition reports a block or gives advice. Other repetitions stay,
 * since a split brain that persists alongside a success is the lesson.
 */
export const withoutUnchangedClaims = (
  claims: readonly CaptionClaim[],
  known: readonly CaptionClaim[],
): readonly CaptionClaim[] => {
  const hasReturn = claims.some(({ source }) => source === 'recovery');
  const isRefused = claims.some(
    ({ result }) => result?.effect === 'refused' && result.reply === 'fail',
  );
  const isDispensable = (claim: CaptionClaim): boolean =>
    claim.request ? hasReturn : isRefused && harmOfClaim(claim) !== 'blocked' && !claim.advice;
  return claims.filter((claim) => !(known.includes(claim) && isDispensable(claim)));
};
