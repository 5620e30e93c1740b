import { storyAddress } from '../../../session/routing/page-links.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';

/** A part of a text. It has an address if it is the title of a story. */
export interface TextPart {
  readonly text: string;
  readonly start: number;
  readonly address: string | null;
}

/** Splits a text at the quoted titles of a protocol's stories. */
export const splitAtStoryTitles = (
  text: string,
  { id, scenarios }: Pick<Protocol, 'id' | 'scenarios'>,
): readonly TextPart[] =>
  [...text.matchAll(/“[^“”]*”|“?[^“]+|“/g)].map(({ 0: part, index: start }) => {
    // Search the stories only for a quoted part, because reading a story's title parses the whole story.
    const candidates = part.startsWith('“') ? scenarios : [];
    const story = candidates.find(({ scenario }) => `“${scenario.title}”` === part);
    return { text: part, start, address: story === undefined ? null : storyAddress(id, story.id) };
  });

/** Appends "Next story: “title”" to a story's closing text, unless `title` is null or the text already quotes it. */
export const withNextStoryMention = (text: string, title: string | null): string =>
  title === null || text.includes(`“${title}”`) ? text : `${text} Next story: “${title}”`;
