import { type CaptionClaim, firstSentenceOf, isNoFaultsClaim } from '../model/claim.ts';
import { harmOfClaim, reportsDamageOrBlock, selectMainRequestClaim } from '../model/harm.ts';
import { MAX_HEADLINE_CHARACTERS, type NarrationStop } from '../model/stop.ts';

/**
 * Returns the sentence that states a claim's fact. A write at risk gets its full text, because its first sentence says
 * only that it was stored.
 */
const factOf = (claim: CaptionClaim): string =>
  harmOfClaim(claim) === 'at-risk' ? (claim.brief ?? claim.text) : firstSentenceOf(claim);

/**
 * Describes a request that did not succeed. If its client gave up, that is added, because the first sentence may say
 * only that the request took effect.
 */
const describeFailure = (fate: CaptionClaim): string => {
  const { mentionsReply, request, source, text } = fate;
  if (request?.outcome !== 'unknown' || source !== 'fate') return factOf(fate);
  return mentionsReply
    ? text
    : `${factOf(fate)} ${request.client} gave up without learning the outcome.`;
};

/**
 * Returns the sentences that give an action's result on a lossy or slow network, to be followed by the network's
 * reason. A failed request comes first, and damage is never left out.
 */
export const describeNetworkResult = ({
  ending,
  lastStep,
}: NarrationStop<'ending'>): readonly string[] => {
  const { claims, fate } = selectMainRequestClaim(
    ending.claims.filter((claim) => !isNoFaultsClaim(claim)),
  );
  const damage = claims.find((claim) => harmOfClaim(claim) === 'damage');
  const broken = ending.violation ?? (damage && factOf(damage));
  // Keep a last step that changes the state of a user's machine, because no claim mentions those states.
  const step = lastStep?.isTransition && lastStep.text;
  const choose = () => {
    if (!fate) return [step, broken ?? (claims[0] && factOf(claims[0]))];
    if (fate.request?.outcome !== 'ok')
      return [describeFailure(fate), damage === fate ? ending.violation : broken, step];
    if (ending.violation) return [ending.violation, damage && factOf(damage), step];
    if (damage) return [step, factOf(fate), broken];
    // Also look for a claim about the cluster. A success must not hide harm, and a bare acknowledgement does not say
    // what the request has achieved.
    const state = claims.find(
      (claim) =>
        !claim.request &&
        (reportsDamageOrBlock(claim) ||
          (!harmOfClaim(fate) &&
            claim.source === 'condition' &&
            (harmOfClaim(claim) || !claim.isImplied))),
    );
    // Also keep the claim about a returning server. That an older request has reached it does not say that it is back.
    const recovery = claims.find(({ source }) => source === 'recovery');
    if (!state) return [step, recovery && factOf(recovery), factOf(fate)];
    const both = [factOf(fate), factOf(state)];
    if ([...both, ending.messageFault?.recollection].join(' ').length <= MAX_HEADLINE_CHARACTERS)
      return [step, ...both];
    if (fate.source === 'plain' && fate.request.result?.kind === 'done' && !harmOfClaim(fate))
      return [step, factOf(state)];
    return [step, factOf(fate), harmOfClaim(state) && factOf(state)];
  };
  return [...new Set(choose())].flatMap((sentence) => sentence || []);
};
