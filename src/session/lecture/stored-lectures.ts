import { type Course, isLecture } from '../../course/course.ts';
import { formatCourse } from '../../course/format-course.ts';
import { createDraftSaver, draftIdOf, listDrafts, unusedTitle } from '../course/drafts.ts';
import { tryParseCourse } from '../course/other-version.ts';

/** A lecture on this device, with the ID of its drafts. */
export interface StoredLecture {
  readonly id: string;
  readonly course: Course;
}

/** Lists the lectures on this device, the one edited last first. */
export const listLectures = (): readonly StoredLecture[] =>
  listDrafts().flatMap((draft) => {
    const course = tryParseCourse(draft.text);
    return course && isLecture(course) ? { id: draftIdOf(draft), course } : [];
  });

/** Stores a copy of a lecture under a title that no other has, and returns it. */
export const copyLecture = (lecture: Course): Course => {
  const copy = { ...lecture, title: unusedTitle(lecture.title) };
  createDraftSaver()({ title: copy.title, text: formatCourse(copy) });
  return copy;
};
