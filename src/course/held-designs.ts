/* A design problem's address holds the design on the map, so a pasted link can carry the solution. */

import { type Course, type ItemBlock, itemBlocksOf } from './course.ts';
import type { LoadedCourse } from './load-course.ts';
import { copyWith } from './student-copy.ts';

/** An item whose link holds a design. */
export interface HeldDesign {
  readonly link: string;
  readonly title: string;
  /** False in an assignment, which never shows a design. */
  readonly canKeep: boolean;
}

const holdsDesign = (link: string): boolean => /^#\/design\/.*[?&]design=/.test(link);

/** Lists the items of a course whose links hold a design. */
export const listDesigns = (course: LoadedCourse): readonly HeldDesign[] =>
  itemBlocksOf(course).flatMap(({ link }, index) =>
    holdsDesign(link)
      ? { link, title: course.items[index]?.title ?? '', canKeep: course.kind !== 'assignment' }
      : [],
  );

/** Says whether students get an item's design, given the links that the lecturer has kept. */
export const describeHeldDesign = (
  { canKeep, link, title }: HeldDesign,
  kept: readonly string[],
): string =>
  `“${title}” holds a design, which ${canKeep && kept.includes(link) ? 'students will see' : 'is left out'}.`;

const problemOf = ({ link }: ItemBlock): string => link.replace(/\?.*/, '');

/**
 * Returns a course to give to students, in which each design gives way to its problem. A problem can be set only once,
 * so an item is dropped if the course has that problem already.
 * @param kept the links whose designs the lecturer wants to show
 */
export const withoutDesigns = (course: Course, kept: readonly string[] = []): Course => {
  const items = itemBlocksOf(course).filter(({ link }) => !kept.includes(link));
  const firstToSet = (problem: string): ItemBlock | undefined => {
    const same = items.filter((each) => problemOf(each) === problem);
    return same.find(({ link }) => !holdsDesign(link)) ?? same[0];
  };
  return copyWith(course, (block) => {
    if (block.kind !== 'item' || !holdsDesign(block.link) || kept.includes(block.link))
      return block;
    const link = problemOf(block);
    return firstToSet(link) === block ? { ...block, link } : [];
  });
};
