import type { CaptionClaim } from '../model/claim.ts';
import { harmOf } from '../model/harm.ts';
import { isSameResult } from '../model/result.ts';
import type { NarrationStop } from '../model/stop.ts';
import { quote } from './quote.ts';

/**
 * Joins claims into one caption for a reader who did not send the requests (see `quote`). A claim about the cluster
 * that only repeats a request's sentence is left out.
 */
export const quoteAll = (claims: readonly CaptionClaim[]): string => {
  const fates = claims.flatMap(({ request, ...told }) => (request ? quote(told) : []));
  return [
    ...new Set(claims.filter((claim) => claim.request || !fates.includes(quote(claim))).map(quote)),
  ].join(' ');
};

/**
 * Summarises a whole run from its ending (the last stop), with up to `count` claims plus any about blocked requests or
 * a harmed cluster. Damage comes first, even from earlier, and then the results that differ from those in the `others`
 * endings.
 */
export const quoteEnding = (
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
    ...allClaims.filter((each) => harmOf(each) === 'damage'),
    ...allClaims.filter(differs),
    ...claims,
  ]);
  return quoteAll(
    [...ranked].filter(
      (each, index) =>
        index < count || harmOf(each) === 'blocked' || (!each.request && harmOf(each)),
    ),
  );
};
