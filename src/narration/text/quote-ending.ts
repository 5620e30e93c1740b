import type { Claim } from '../model/claim.ts';
import { harmOf } from '../model/harm.ts';
import { isSameResult } from '../model/result.ts';
import type { Stop } from '../model/stop.ts';
import { quote } from './quote.ts';

/** Joins claims into one such caption, without a condition that only repeats a request's fate. */
export const quoteAll = (claims: readonly Claim[]): string => {
  const fates = claims.flatMap(({ request, ...told }) => (request ? quote(told) : []));
  return [
    ...new Set(claims.filter((claim) => claim.request || !fates.includes(quote(claim))).map(quote)),
  ].join(' ');
};

/**
 * Sums up a whole run by its ending: up to `count` claims, and whatever is blocked. Earlier damage comes first,
 * then the fates that differ from those of `others`.
 */
export const quoteEnding = ({ ending }: Stop, others: readonly Stop[] = [], count = 2): string => {
  const { claims = [], allClaims = [] } = ending ?? {};
  const rivals = others.flatMap((other) => other.ending?.allClaims ?? []);
  const differs = ({ request, result }: Claim): boolean =>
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
