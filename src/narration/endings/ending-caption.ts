import { formatCount } from '../../kit/presentation/words.ts';
import { formatTurn } from '../../scenario/wording.ts';
import type { UserTurn } from '../../sim/protocol/free-play.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';
import type { NarrationStop } from '../model/stop.ts';

/**
 * Joins the sentences of some claims, without repeats. If several requests have the same sentence, it says how many
 * more there are.
 */
const join = (claims: readonly CaptionClaim[]): string =>
  [...new Set(claims.map(({ text }) => text))]
    .map((text) => {
      const others = claims.filter((each) => each.request && each.text === text).length - 1;
      return others > 0
        ? `${text} The same holds for ${formatCount(others, 'more request')}.`
        : text;
    })
    .join(' ');

/** Appends an experiment's prompt for the user's next action to a stop's caption, if there is such a prompt. */
export const withUserTurnPrompt = (
  stop: NarrationStop<'scene' | 'ending'>,
  turn: UserTurn | undefined,
): NarrationStop =>
  turn === undefined ? stop : { ...stop, turn, text: `${stop.text} ${formatTurn(turn)}` };

/**
 * Orders and joins the claims of an ending (the last caption after an action): any experiment's answer, then damage,
 * then the requests' results, the servers that have returned, and the cluster's condition.
 */
export const composeEndingCaption = (
  news: readonly CaptionClaim[],
): { readonly claims: readonly CaptionClaim[]; readonly text: string } => {
  const rank = (claim: CaptionClaim): number =>
    claim.source === 'answer' ? 0 : harmOfClaim(claim) === 'damage' ? 1 : 2;
  // A condition that goes without saying (`isImplied`) is stated only if it is the only claim, or to conclude a caption
  // about a recovery or a fault.
  const isBrief =
    news.filter(({ request }) => request).length < 2 &&
    news.some(({ kind, source }) => source === 'recovery' || kind === 'lost-ability');
  const claims = news
    .filter(
      (claim) =>
        !claim.isImplied || rank(claim) < 2 || claim.request || news.length === 1 || isBrief,
    )
    .sort((one, other) => rank(one) - rank(other));
  return { claims, text: join(claims) };
};
