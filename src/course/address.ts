import { detectFileKind, wrongKindMessages } from '../scenario/files/file-kind.ts';
import { normalizeLink } from '../scenario/links/link-text.ts';
import { packText } from '../scenario/links/pack-text.ts';
import { unpackText } from '../scenario/links/payload.ts';
import { cleanText } from '../text/clean-text.ts';
import { COURSE_HOME, loadBuiltInCourse } from './built-in-address.ts';
import { COURSE_VERSION, type Course, CourseError, courseLimits } from './course.ts';
import { parseCourse } from './course-text.ts';
import { formatCourse } from './format-course.ts';
import { loadLesson } from './lessons/load-lesson.ts';
import { copyForStudents } from './student-copy.ts';

/** A character takes at most three bytes, which are four characters of base64. */
const MAX_PAYLOAD_CHARACTERS = 4 * courseLimits.characters;

/** Returns the address that opens a course for a student, in the editor, for marking, or as a handout. Only the editor's holds answers. */
export const courseAddress = (course: Course, page?: 'edit' | 'mark' | 'read'): string =>
  `${COURSE_HOME}/${page === undefined ? '' : `${page}/`}${COURSE_VERSION}/${packText(formatCourse(page === 'edit' ? course : copyForStudents(course)))}`;

/** Returns the course in any link to a course, an assignment or a lesson. Throws a `CourseError`. */
export const readCourseAddress = (link: string): Course => {
  const [path = ''] = normalizeLink(link).split('?');
  const [, route, version = '', payload = ''] = path
    .replace(/^#\/course\/(edit|mark|read)/, COURSE_HOME)
    .split('/');
  if (route === 'lesson') return loadLesson(version);
  if (route !== 'course' || !/^\d*$/.test(version))
    throw new CourseError('This is not a link to a course or an assignment.');
  if (version === '') return loadBuiltInCourse();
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

const explainFileKind = (text: string): string | null => {
  const kind = detectFileKind(text);
  return kind === 'unknown' || kind === 'course' ? null : wrongKindMessages[kind];
};

/** Parses a text that a user gave as a course. If it is another kind of file, the error says which. */
const parseCourseFile = (text: string): Course => parseCourse(text, explainFileKind);

/** Reads a course file, which may also be a saved link. */
export const readCourse = (text: string): Course =>
  isCourseLink(text) ? readCourseAddress(cleanText(text)) : parseCourseFile(text);
