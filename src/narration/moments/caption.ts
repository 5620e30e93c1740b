import { sentencesOf } from '../../text/prose.ts';
import { type CaptionClaim, firstSentenceOf } from '../model/claim.ts';
import { harmOfClaim, rankClaims, reportsLastingHarm } from '../model/harm.ts';
import type { NarrationStop } from '../model/stop.ts';
import { MAX_HEADLINE_CHARACTERS } from '../model/stop.ts';
import { formatViolatedProperties } from '../outcomes/run-outcomes.ts';
import type { MovedActionResult } from './ruler.ts';

/**
 * Returns the caption for how a run ends while the user is moving an action. It gives the results of the requests
 * concerned, then the most serious lasting harm, and then as much else as fits.
 */
export const captionForMovedAction = (
  { ending: { allClaims } }: NarrationStop<'ending'>,
  { requests, violation }: MovedActionResult,
): string => {
  const own = allClaims.filter(({ request }) => request && requests.includes(request.id));
  const others = rankClaims(allClaims.filter((claim) => !own.includes(claim))).filter(
    (claim) => harmOfClaim(claim) !== null || (claim.source === 'condition' && !claim.isImplied),
  );
  const wholeOf = ({ text, writes = [] }: CaptionClaim): readonly string[] =>
    sentencesOf(text, writes);
  const tellsDamage = own.some(
    (claim) => harmOfClaim(claim) === 'damage' && claim.source !== 'plain',
  );
  const violated =
    violation && !tellsDamage
      ? [formatViolatedProperties(`“${violation.title}”`, violation.harmLabel)]
      : [];
  const chosen = new Set([
    ...own.map(firstSentenceOf),
    ...[...violated, ...others.filter(reportsLastingHarm).map(firstSentenceOf)].slice(0, 1),
  ]);
  const parts = [...own.map(wholeOf), violated, ...others.map((each) => [firstSentenceOf(each)])];
  // Keep all the sentences about a write at risk, because the first says only that it was stored.
  for (const claim of own.filter((each) => harmOfClaim(each) === 'at-risk'))
    for (const sentence of wholeOf(claim)) chosen.add(sentence);
  for (const sentences of parts)
    if ([...new Set([...chosen, ...sentences])].join(' ').length <= MAX_HEADLINE_CHARACTERS)
      for (const sentence of sentences) chosen.add(sentence);
  return [...new Set(parts.flat())].filter((sentence) => chosen.has(sentence)).join(' ');
};
