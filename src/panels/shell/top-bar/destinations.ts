import { libraryAddress } from '../../../session/routing/page-links.ts';
import type { AppRoute } from '../../../session/routing/route.ts';

/** One of the four parts of the site. */
export interface SiteSection {
  readonly id: 'simulator' | 'library' | 'course' | 'help';
  readonly label: string;
  readonly tip: string;
  readonly hash: string;
}

/** Lists the parts of the site. Help opens at the given page of the manual. */
export const siteSections = (helpPage?: string): readonly SiteSection[] => [
  { id: 'simulator', label: 'Simulator', tip: 'Run a cluster and break it', hash: '#/' },
  {
    id: 'library',
    label: 'Library',
    tip: 'Protocols, real systems, comparisons, tools and the glossary',
    hash: libraryAddress(),
  },
  {
    id: 'course',
    label: 'Course',
    tip: 'Chapters, exercises, challenges, labs and quizzes, and tools for teaching',
    hash: '#/course',
  },
  {
    id: 'help',
    label: 'Help',
    tip: 'Read the manual',
    hash: helpPage === undefined ? '#/help' : `#/help/${helpPage}`,
  },
];

const PARTS: Readonly<Record<AppRoute['kind'], SiteSection['id'] | null>> = {
  run: 'simulator',
  library: 'library',
  compare: 'library',
  sweep: 'library',
  course: 'course',
  slide: 'course',
  lab: 'course',
  challenge: 'course',
  design: 'course',
  'role-play': null,
  help: 'help',
  loading: null,
  problem: null,
};

/**
 * Returns the part of the site that a page belongs to. The history, isolation and diagram tools belong to the library,
 * although their addresses are under `#/course`.
 */
export const siteSectionOf = (route: AppRoute): SiteSection['id'] | null =>
  route.kind === 'course' && /^#\/course\/(history|isolation|diagram)/.test(route.hash)
    ? 'library'
    : PARTS[route.kind];
