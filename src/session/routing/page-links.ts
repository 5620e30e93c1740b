import { withCode } from '../../protocols/index.ts';

/**
 * The default protocols to compare with. They differ in every respect that a textbook's table of replication methods
 * compares.
 */
const contrasts = [
  'raft',
  'primary-backup:acknowledge=none',
  'two-phase-commit',
  'gossip',
] as const;

/** Returns a link that compares a protocol with two others. */
export const comparisonLinkWithOthers = (protocol: string, story = 'leader-dies'): string => {
  const others = contrasts.filter((id) => id !== protocol).slice(0, 2);
  return `#/compare/${story}/${[protocol, ...others].join(',')}`;
};

/** The link to the sweeps: one scenario, run many times while something varies. */
export const sweepsAddress = '#/sweep/';

/** Returns a link to a comparison story with a single protocol. */
export const comparisonStoryLink = (story: string, protocol: string): string =>
  `#/compare/${story}/${protocol}`;

/** The ID of each protocol's introductory story. */
export const INTRODUCTION_STORY_ID = 'first-visit';

/** Returns the link to a library story. */
export const storyAddress = (protocol: string, story: string): string =>
  withCode(`#/${protocol}/${story}`, protocol);

/** Returns the link to a page of the library, by default its map, or to a search made there. */
export const libraryAddress = (
  page: string | null = null,
  query = '',
  section: string | null = null,
): string => {
  const values = new URLSearchParams({
    ...(page && { page }),
    ...(section && { section }),
    ...(query && { q: query }),
  }).toString();
  return values === '' ? '#/library' : `#/library?${values}`;
};
