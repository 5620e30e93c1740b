import { cleanText } from '../scenario/files/clean-text.ts';
import { normalizeLink } from '../scenario/link-text.ts';
import { packText, unpackText } from '../scenario/payload.ts';
import { unknownName } from '../story/names.ts';
import { BUILT_IN_COURSE } from './built-in.ts';
import { COURSE_VERSION, type Course, CourseError, courseLimits } from './course.ts';
import { formatCourse, parseCourse } from './course-text.ts';
import { lessons } from './lessons/library.ts';

/** The address of the built-in course. */
export const COURSE_HOME = '#/course';

/** A character takes at most three bytes, which are four characters of base64. */
const MAX_PAYLOAD_CHARACTERS = 4 * courseLimits.characters;

/** Returns the address that opens a course for a student, in the editor, or for marking. */
export const courseAddress = (course: Course, page?: 'edit' | 'mark'): string =>
  `${COURSE_HOME}/${page === undefined ? '' : `${page}/`}${COURSE_VERSION}/${packText(formatCourse(course))}`;

/** Returns the built-in lesson with this ID. */
export const loadLesson = (id: string): Course => {
  const lesson = lessons.find((each) => each.id === id);
  if (lesson !== undefined) return parseCourse(lesson.text);
  throw new CourseError(
    unknownName(
      'lesson',
      id,
      lessons.map((each) => each.id),
    ),
  );
};

/** Returns the course in any link to a course, an assignment or a lesson. Throws a `CourseError`. */
export const readCourseAddress = (link: string): Course => {
  const [path = ''] = normalizeLink(link).split('?');
  const [, route, version = '', payload = ''] = path
    .replace(/^#\/course\/(edit|mark)/, COURSE_HOME)
    .split('/');
  if (route === 'lesson') return loadLesson(version);
  if (route !== 'course' || !/^\d*$/.test(version))
    throw new CourseError('This is not a link to a course or an assignment.');
  if (version === '') return parseCourse(BUILT_IN_COURSE);
  if (Number(version) > COURSE_VERSION)
    throw new CourseError(
      'This link was made by a newer version of Quorate. Reload the page to update.',
    );
  const unpacked =
    payload.length > MAX_PAYLOAD_CHARACTERS
      ? ({ kind: 'too-large' } as const)
      : unpackText(payload);
  if (unpacked.kind === 'text') return parseCourse(unpacked.text);
  const damage = { truncated: 'truncated', garbled: 'damaged', 'too-large': 'too large' }[
    unpacked.kind
  ];
  throw new CourseError(
    `This link is ${damage}. Copy the whole link, or ask for the course as a file.`,
  );
};

/** Whether a text is a link to a course, rather than a course file. */
export const isCourseLink = (text: string): boolean =>
  /^\s*\S*(?:#|%23)(?:\/|%2f)(?:course|lesson)/i.test(text);

/** Reads a course file, which may also be a saved link. */
export const readCourse = (text: string): Course =>
  isCourseLink(text) ? readCourseAddress(cleanText(text)) : parseCourse(text);

/** Reads `#/exercise/KIND?seed=N`. The kind may be empty, and the seed is null if it is missing. */
export const readExerciseAddress = (
  hash: string,
): { readonly kind: string; readonly seed: number | null } => {
  const [path = '', query] = hash.split('?');
  const seed = new URLSearchParams(query).get('seed');
  if (seed !== null && !(/^\d+$/.test(seed) && Number(seed) <= 0xffff_ffff))
    throw new CourseError(
      'The seed of an exercise must be a whole number from 0 to 4,294,967,295.',
    );
  return { kind: path.split('/')[2] ?? '', seed: seed === null ? null : Number(seed) };
};
