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
import type { ShownRun } from './beginning.ts';
import { listLectures, type StoredLecture } from './stored-lectures.ts';

/** An item to save. With an empty title, it is named after what it shows. */
export type NewItem = Pick<ItemBlock, 'link' | 'title'>;

/** An item of a stored lecture. */
export interface SavedItem extends NewItem {
  readonly index: number;
  /** Its number in a presentation. */
  readonly number: number;
}

const numberOf = (course: Course, index: number): number =>
  slideIndexOfItem(index, textSlidesOf(course)) + 1;

/** Changes the latest version of a lecture, or a new one, and stores it. */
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

/** Appends an item, after any that leads up to it, to a stored lecture or a new one, and returns a confirmation. Throws a `CourseError` if it does not fit. */
export const addToLecture = async (
  item: NewItem,
  id?: string,
  before?: NewItem,
): Promise<string> => {
  const append = (course: Course, { link, title }: NewItem) =>
    addItem(course, Math.max(0, course.units.length - 1), link, title);
  const lecture = await change(id, async (course) =>
    append(before ? await append(course, before) : course, item),
  );
  const number = numberOf(lecture, itemBlocksOf(lecture).length - 1);
  return `Added to “${lecture.title}” as ${before ? `slides ${number - 1} and` : 'slide'} ${number}.`;
};

/** Gives an item another link, and returns a confirmation. It keeps its place and any title that was typed for it. */
export const updateItem = async (
  { link }: NewItem,
  id: string,
  saved: SavedItem,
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

/** Loads the run of the item before an index of a stored lecture, by default its last item. A class vote between two runs does not count. */
export const loadRunBefore = async (
  id: string | undefined,
  index?: number,
): Promise<ShownRun | undefined> => {
  const course = listLectures().find((each) => each.id === id)?.course;
  const block =
    course &&
    itemBlocksOf(course)
      .slice(0, index)
      .findLast(({ link }) => !isRolePlayLink(link));
  if (block === undefined || isComparisonLink(block.link)) return undefined;
  // An item that no longer opens must not keep another from being added.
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
): Promise<readonly SavedItem[]> =>
  Promise.all(
    [...itemBlocksOf(course).entries()]
      .filter(([, block]) => subjectOf(block.link) === subjectOf(link))
      .map(async ([index, block]) => {
        // An item that no longer opens is one that needs updating.
        const { title } = await loadItem(block).catch(() => block);
        return { index, link: block.link, number: numberOf(course, index), title };
      }),
  );
