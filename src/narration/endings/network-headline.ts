import { type Claim, firstSentenceOf, isAllClear } from '../model/claim.ts';
import { harmOf, isGrave, selectResult } from '../model/harm.ts';
import { HEADLINE_CHARACTERS, type Stop } from '../model/stop.ts';

/** The first sentence about a write at risk says only that it was stored. */
const factOf = (claim: Claim): string =>
  harmOf(claim) === 'at-risk' ? (claim.brief ?? claim.text) : firstSentenceOf(claim);

/** A request may have taken effect although its client has given up, which the first sentence need not say. */
const describeFailure = (fate: Claim): string => {
  const { mentionsReply, request, source, text } = fate;
  if (request?.outcome !== 'unknown' || source !== 'fate') return factOf(fate);
  return mentionsReply
    ? text
    : `${factOf(fate)} ${request.client} gave up without learning the outcome.`;
};

/** Returns the result that comes before a bad network's reason. A failed request is first, and no damage is left out. */
export const describeNetworkResult = ({ ending, lastStep }: Stop<'ending'>): readonly string[] => {
  const { claims, fate } = selectResult(ending.claims.filter((claim) => !isAllClear(claim)));
  const damage = claims.find((claim) => harmOf(claim) === 'damage');
  const broken = ending.violation ?? (damage && factOf(damage));
  // An ending's claims say nothing of a machine's states.
  const step = lastStep?.isTransition && lastStep.text;
  const choose = () => {
    if (!fate) return [step, broken ?? (claims[0] && factOf(claims[0]))];
    if (fate.request?.outcome !== 'ok')
      return [describeFailure(fate), damage === fate ? ending.violation : broken, step];
    if (ending.violation) return [ending.violation, damage && factOf(damage), step];
    if (damage) return [step, factOf(fate), broken];
    // A success must not hide harm, and a bare acknowledgement does not say what it has achieved.
    const state = claims.find(
      (claim) =>
        !claim.request &&
        (isGrave(claim) ||
          (!harmOf(fate) && claim.source === 'condition' && (harmOf(claim) || !claim.isImplied))),
    );
    // An older request that has reached a returning server does not say that the server is back.
    const recovery = claims.find(({ source }) => source === 'recovery');
    if (!state) return [step, recovery && factOf(recovery), factOf(fate)];
    const both = [factOf(fate), factOf(state)];
    if ([...both, ending.mishap?.recollection].join(' ').length <= HEADLINE_CHARACTERS)
      return [step, ...both];
    if (fate.source === 'plain' && fate.request.result?.kind === 'done' && !harmOf(fate))
      return [step, factOf(state)];
    return [step, factOf(fate), harmOf(state) && factOf(state)];
  };
  return [...new Set(choose())].flatMap((sentence) => sentence || []);
};
