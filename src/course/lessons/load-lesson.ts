import { unknownName } from '../../story/names.ts';
import { type Course, CourseError } from '../course.ts';
import { parseCourse } from '../course-text.ts';
import type { Item } from '../items/item.ts';
import { unmarkedItem } from '../items/unmarked.ts';
import { lessons } from './library.ts';
import { outlines } from './outlines.ts';

/** Returns the lesson at `#/lesson/ID`. Throws a `CourseError`. */
export const lessonAt = (address: string): (typeof lessons)[number] => {
  const id = address.split(/[/?]/)[2] ?? '';
  const lesson = lessons.find((each) => each.id === id);
  if (lesson !== undefined) return lesson;
  throw new CourseError(unknownName('lesson', id, Object.keys(outlines)));
};

/** Returns a built-in lesson as a course of its own, which starts with a link to its chapter. */
export const loadLesson = (name: string): Course => {
  const { chapter, id, title } = lessonAt(`#/lesson/${name}`);
  const { units, ...course } = parseCourse(`# Lesson: ${title}\n${outlines[id]}`);
  return {
    ...course,
    units: units.map((unit, index) => (index > 0 ? unit : { ...unit, chapter })),
  };
};

/** Loads a link to a built-in lesson. */
export const loadLessonItem = (link: string, title: string): Item => {
  const lesson = lessonAt(link);
  return unmarkedItem('lesson', link.replace(/\?.*/, ''), title || lesson.title);
};
