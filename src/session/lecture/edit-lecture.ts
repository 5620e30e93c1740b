import {
  type Course,
  CourseError,
  createAssignment,
  type ItemBlock,
  itemBlocksOf,
} from '../../course/course.ts';
import { parseCourse } from '../../course/course-text.ts';
import { addItem } from '../../course/edits.ts';
import { formatCourse } from '../../course/format-course.ts';
import { textSlidesOf } from '../../course/lecture/text-slides.ts';
import { loadItem } from '../../course/load-course.ts';
import { isRolePlayLink } from '../../scenario/links/role-play-address.ts';
import { isComparisonLink, readView } from '../../scenario/links/view.ts';
import { slideIndexOfItem } from '../../standalone/slides.ts';
import { createDraftSaver, listVersions, unusedTitle } from '../course/drafts.ts';
import type { RunShownInLecture } from './beginning.ts';
import { listLectures, type StoredLecture } from './stored-lectures.ts';

/** A lecture item to save. If its title is empty, the item is named after what it shows. */
export type NewLectureItem = Pick<ItemBlock, 'link' | 'title'>;

/** An item of a stored lecture. */
export interface SavedLectureItem extends NewLectureItem {
  readonly index: number;
  /** The item's slide number in a presentation. */
  readonly number: number;
}

const numberOf = (course: Course, index: number): number =>
  slideIndexOfItem(index, textSlidesOf(course)) + 1;

/** Applies an edit to the latest version of the lecture with this ID, or to a new lecture, and stores the result. */
const change = async (
  id: string | undefined,
  edit: (course: Course) => Course | Promise<Course>,
): Promise<Course> => {
  const draft = id === undefined ? undefined : listVersions(id)[0];
  const start: Course = draft
    ? parseCourse(draft.text)
    : { ...createAssignment(unusedTitle('Lecture'), []), kind: 'course' };
  const text = formatCourse(await edit(start));
  const lecture = parseCourse(text);
  createDraftSaver()({ id, title: lecture.title, text }, draft && [draft.text]);
  return lecture;
};

/**
 * Appends an item to a stored lecture or a new one, and returns a confirmation message. If `before` is given, it is
 * appended first, to lead up to the item. Throws a `CourseError` if the item does not fit.
 */
export const addToLecture = async (
  item: NewLectureItem,
  id?: string,
  before?: NewLectureItem,
): Promise<string> => {
  const append = (course: Course, { link, title }: NewLectureItem) =>
    addItem(course, Math.max(0, course.units.length - 1), link, title);
  const lecture = await change(id, async (course) =>
    append(before ? await append(course, before) : course, item),
  );
  const number = numberOf(lecture, itemBlocksOf(lecture).length - 1);
  return `Added to “${lecture.title}” as ${before ? `slides ${number - 1} and` : 'slide'} ${number}.`;
};

/**
 * Replaces a saved item's link, and returns a confirmation message. The item keeps its position and any title that was
 * typed for it.
 */
export const updateLectureItem = async (
  { link }: NewLectureItem,
  id: string,
  saved: SavedLectureItem,
): Promise<string> => {
  const { address } = await loadItem({ link, title: '' });
  const lecture = await change(id, (course) => {
    const old = itemBlocksOf(course)[saved.index];
    if (old?.link !== saved.link)
      throw new CourseError(
        `“${course.title}” has changed in another tab. Open Share again, and choose the slide.`,
      );
    const units = course.units.map((unit) => ({
      ...unit,
      blocks: unit.blocks.map((block) => (block === old ? { ...old, link: address } : block)),
    }));
    return { ...course, units };
  });
  return `Updated slide ${saved.number} of “${lecture.title}”.`;
};

/**
 * Loads the run of the item before `index` in a stored lecture, by default of its last item. Role plays, in which the
 * class votes, are skipped.
 */
export const loadRunOfPreviousItem = async (
  id: string | undefined,
  index?: number,
): Promise<RunShownInLecture | undefined> => {
  const course = listLectures().find((each) => each.id === id)?.course;
  const block =
    course &&
    itemBlocksOf(course)
      .slice(0, index)
      .findLast(({ link }) => !isRolePlayLink(link));
  if (block === undefined || isComparisonLink(block.link)) return undefined;
  // Ignore an item that no longer opens, so that it does not prevent another item from being added.
  const scenario = (await loadItem(block).catch(() => null))?.story?.scenario;
  return (
    scenario && { scenario, endMicros: readView(block.link).end?.atMicros ?? scenario.untilMicros }
  );
};

/** Returns a link's protocol, or its kind of page. */
const subjectOf = (link: string): string => `${link.split(/[/?]/)[1]} ${isComparisonLink(link)}`;

/** Lists the items of a lecture that have a link's protocol or kind of page, and so could be an earlier version of it. */
export const listSimilarItems = (
  { course }: StoredLecture,
  link: string,
): Promise<readonly SavedLectureItem[]> =>
  Promise.all(
    [...itemBlocksOf(course).entries()]
      .filter(([, block]) => subjectOf(block.link) === subjectOf(link))
      .map(async ([index, block]) => {
        // List an item even if it no longer opens, since such an item needs updating.
        const { title } = await loadItem(block).catch(() => block);
        return { index, link: block.link, number: numberOf(course, index), title };
      }),
  );
