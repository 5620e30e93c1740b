import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim, harmSeverityOf, rankClaims } from '../model/harm.ts';
import type { NarrationStop } from '../model/stop.ts';

/**
 * Returns how serious a claim (a caption's statement) is for Play. Siblings do no harm, but rank as divergence, because
 * they are a conflict that a client has yet to resolve.
 */
const gravityOfClaim = (claim: CaptionClaim): number =>
  harmSeverityOf(claim.kind === 'siblings' && !claim.isImplied ? 'divergence' : harmOfClaim(claim));

/**
 * Returns the claim that Play reports at an ending (the last stop after an action), and how serious it is. Other stops
 * have no claim.
 */
export const gravestClaimOf = ({
  ending,
}: NarrationStop): { readonly claim: CaptionClaim | undefined; readonly gravity: number } => {
  const claims = rankClaims(ending?.claims ?? []);
  const gravity = Math.max(0, ...claims.map(gravityOfClaim));
  const gravest = claims.filter((each) => gravityOfClaim(each) === gravity);
  const [first] = gravest;
  // Prefer the cluster's condition to these claims. It states the problem directly, while they report a success first
  // or give no reason.
  const isIndirect =
    first?.kind === 'still-behind' ||
    first?.kind === 'uninformed' ||
    (gravity > 0 && first?.result?.effect === 'done');
  const condition = gravest.find(({ isImplied, source }) => source === 'condition' && !isImplied);
  return { claim: (isIndirect && condition) || first, gravity };
};
