import { indistinguishableRunBranchOf } from '../../../session/branches/indistinguishable-run-branch.ts';
import { linkToLocation } from '../../../session/routing/address.ts';
import type { SharedView } from '../../../session/routing/shared-view.ts';
import { hasUserActions } from '../../../session/story/own-run.ts';
import { lectureItem } from './lecture-item.ts';
import type { LinkStartPoint } from './share-link.ts';

/** The two links for embedding a run: `play` opens at its first action, and `paused` at the moment shown. */
export type EmbedLinks = Readonly<Record<'play' | 'paused', string>>;

/**
 * Returns the two links for embedding the open run. Returns undefined if there is no such choice: for a challenge, a
 * moment with a note or an indistinguishable run, or a run without actions of the user. The ordinary link is then
 * embedded.
 */
export const embedLinksOf = async (
  place: SharedView,
  start: LinkStartPoint,
): Promise<EmbedLinks | undefined> => {
  const isAboutMoment =
    start === 'moment' && (place.view.note || indistinguishableRunBranchOf(place.tree));
  if (start === 'challenge' || isAboutMoment || !hasUserActions(place)) return undefined;
  const paused = await linkToLocation(place);
  if (paused.kind === 'problem') return undefined;
  return { play: (await lectureItem('whole', place)).link, paused: paused.hash };
};
