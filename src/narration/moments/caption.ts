import { sentencesOf } from '../../text/prose.ts';
import { type CaptionClaim, firstSentenceOf } from '../model/claim.ts';
import { harmOf, isLasting, rankClaims } from '../model/harm.ts';
import type { NarrationStop } from '../model/stop.ts';
import { HEADLINE_CHARACTERS } from '../model/stop.ts';
import { formatViolated } from '../outcomes/run-outcomes.ts';
import type { MomentResult } from './ruler.ts';

/**
 * Returns the caption for how a run ends while the user is moving an action. It gives the results of the requests
 * concerned, then the most serious lasting harm, and then as much else as fits.
 */
export const captionAbout = (
  { ending: { allClaims } }: NarrationStop<'ending'>,
  { requests, violation }: MomentResult,
): string => {
  const own = allClaims.filter(({ request }) => request && requests.includes(request.id));
  const others = rankClaims(allClaims.filter((claim) => !own.includes(claim))).filter(
    (claim) => harmOf(claim) !== null || (claim.source === 'condition' && !claim.isImplied),
  );
  const wholeOf = ({ text, writes = [] }: CaptionClaim): readonly string[] =>
    sentencesOf(text, writes);
  const tellsDamage = own.some((claim) => harmOf(claim) === 'damage' && claim.source !== 'plain');
  const violated =
    violation && !tellsDamage ? [formatViolated(`“${violation.title}”`, violation.harmLabel)] : [];
  const chosen = new Set([
    ...own.map(firstSentenceOf),
    ...[...violated, ...others.filter(isLasting).map(firstSentenceOf)].slice(0, 1),
  ]);
  const parts = [...own.map(wholeOf), violated, ...others.map((each) => [firstSentenceOf(each)])];
  // Keep all the sentences about a write at risk, because the first says only that it was stored.
  for (const claim of own.filter((each) => harmOf(each) === 'at-risk'))
    for (const sentence of wholeOf(claim)) chosen.add(sentence);
  for (const sentences of parts)
    if ([...new Set([...chosen, ...sentences])].join(' ').length <= HEADLINE_CHARACTERS)
      for (const sentence of sentences) chosen.add(sentence);
  return [...new Set(parts.flat())].filter((sentence) => chosen.has(sentence)).join(' ');
};
