import type { Chapter } from '../../../course/chapters/chapter.ts';
import type { SharedPage } from '../../author/share/SharePage.tsx';

/** Returns the section that is being read: the last whose heading has reached the top third of the window. */
export const findShownSection = ({ parts }: Chapter) =>
  parts
    .filter((part) => part.kind === 'section')
    .findLast(({ anchor }) => {
      const heading = document.getElementById(`section-${anchor}`);
      return heading !== null && heading.getBoundingClientRect().top < innerHeight / 3;
    });

/**
 * Returns the title and link that the Share dialog offers for a chapter: those of the section being read, or else of
 * the whole chapter.
 */
export const sectionToShare = (address: string, chapter: Chapter): SharedPage => {
  const section = findShownSection(chapter);
  return section
    ? { title: section.title, hash: `${address}?section=${section.anchor}` }
    : { title: chapter.title, hash: address };
};
