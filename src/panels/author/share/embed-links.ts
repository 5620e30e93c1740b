import { type LinkContent, linkTo } from '../../../session/routing/address.ts';
import type { RunLocation } from '../../../session/state.ts';
import { hasOwnActions } from '../../../session/story/own-run.ts';
import { lectureItem } from './lecture-item.ts';
import type { LinkStart } from './share-link.ts';

/** The hashes of a run at its first action, and at the moment shown. */
export type EmbedLinks = Readonly<Record<'play' | 'paused', string>>;

/** Returns the two ways to embed the page's run. Without any action there is no choice, and its link is embedded. */
export const embedLinksOf = async (
  place: RunLocation,
  start: LinkStart,
  content: LinkContent,
): Promise<EmbedLinks | undefined> => {
  if (start === 'challenge' || !hasOwnActions(place)) return undefined;
  const paused = await linkTo(place, content);
  if (paused.kind === 'problem') return undefined;
  return { play: (await lectureItem('whole', 'branch')).link, paused: paused.hash };
};
