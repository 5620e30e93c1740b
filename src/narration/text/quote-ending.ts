import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';
import { isSameResult } from '../model/result.ts';
import type { NarrationStop } from '../model/stop.ts';
import { rewordForThirdParty } from './quote.ts';

/**
 * Joins claims into one caption for a reader who did not send the requests (see `rewordForThirdParty`). A claim about the cluster
 * that only repeats a request's sentence is left out.
 */
export const joinClaimsIntoCaption = (claims: readonly CaptionClaim[]): string => {
  const fates = claims.flatMap(({ request, ...told }) =>
    request ? rewordForThirdParty(told) : [],
  );
  return [
    ...new Set(
      claims
        .filter((claim) => claim.request || !fates.includes(rewordForThirdParty(claim)))
        .map(rewordForThirdParty),
    ),
  ].join(' ');
};

/**
 * Summarises a whole run from its ending (the last stop), with up to `count` claims plus any about blocked requests or
 * a harmed cluster. Damage comes first, even from earlier, and then the results that differ from those in the `others`
 * endings.
 */
export const summariseRunByEnding = (
  { ending }: NarrationStop,
  others: readonly NarrationStop[] = [],
  count = 2,
): string => {
  const { claims = [], allClaims = [] } = ending ?? {};
  const rivals = others.flatMap((other) => other.ending?.allClaims ?? []);
  const differs = ({ request, result }: CaptionClaim): boolean =>
    result !== undefined &&
    rivals.some(
      (each) =>
        each.request?.id === request?.id && each.result && !isSameResult(each.result, result),
    );
  const ranked = new Set([
    ...allClaims.filter((each) => harmOfClaim(each) === 'damage'),
    ...allClaims.filter(differs),
    ...claims,
  ]);
  return joinClaimsIntoCaption(
    [...ranked].filter(
      (each, index) =>
        index < count || harmOfClaim(each) === 'blocked' || (!each.request && harmOfClaim(each)),
    ),
  );
};
