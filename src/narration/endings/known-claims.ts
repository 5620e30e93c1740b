/** Finds the claims of an ending that its action has not changed, so that the caption does not present them as its effect. */

import type { ClusterView, Phases } from '../../sim/protocol/phases.ts';
import type { Claim } from '../model/claim.ts';
import { harmOf } from '../model/harm.ts';
import { judge } from '../model/result.ts';
import type { Stop } from '../model/stop.ts';
import { conditionOf } from './fates.ts';

const hasFault = ({ running, servers, world }: ClusterView<never>): boolean =>
  running.length < servers.length ||
  world.cutLinks().length > 0 ||
  world.badNetwork?.canHeal === true;

/**
 * Returns the condition before the action that opens some `stops`. A healthy cluster's does not count, since the first fault's
 * ending says why it is tolerated. Nor does one that the steps after a fault or repair may have established again.
 */
export const earlierConditionOf = (
  phases: Phases<never>,
  before: ClusterView<never>,
  [opening, step]: readonly Stop[],
): Claim | null => {
  if (!hasFault(before) || (step && opening?.kind !== 'request')) return null;
  // Some conditions, such as Casper's, are stated only once there has been progress since the action.
  return (
    conditionOf(phases, before) ??
    conditionOf(phases, { ...before, actedAtMicros: before.firstActedAtMicros })
  );
};

/** A fate is the same if only its holders differ. */
const identify = (claim: Claim): string => {
  const { request, result, text } = claim;
  return request
    ? [request.id, result?.reply, judge(result).status, harmOf(claim), result?.isIncomplete].join()
    : text;
};

/** Returns the claims that are the same as one of the earlier fates, or as the earlier condition. */
export const findKnown = (
  claims: readonly Claim[],
  fates: readonly Claim[],
  condition: Claim | null,
): readonly Claim[] => {
  const earlier = (condition ? [...fates, condition] : fates).map(identify);
  return claims.filter((claim) => earlier.includes(identify(claim)));
};

/**
 * Leaves out a known fate where a returning server is the news, and a known condition beside a refusal, unless it
 * blocks or advises. Any other repetition stays: a split brain that still holds beside a success is the lesson.
 */
export const withoutKnown = (
  claims: readonly Claim[],
  known: readonly Claim[],
): readonly Claim[] => {
  const hasReturn = claims.some(({ source }) => source === 'recovery');
  const isRefused = claims.some(
    ({ result }) => result?.effect === 'refused' && result.reply === 'fail',
  );
  const isDispensable = (claim: Claim): boolean =>
    claim.request ? hasReturn : isRefused && harmOf(claim) !== 'blocked' && !claim.advice;
  return claims.filter((claim) => !(known.includes(claim) && isDispensable(claim)));
};
