import { strToU8, zipSync } from 'fflate';
import type { LoadedCourse } from '../../load-course.ts';
import { formatFeedback, formatPlainFeedback } from '../feedback.ts';
import { questionColumns } from '../mark-table.ts';
import type { MarkedStudent } from '../marked-student.ts';
import type { ClassMarks } from '../marking.ts';
import { type FilledSheet, isKept } from './fill-sheet.ts';
import { platformIdOf } from './submitter.ts';

/** Returns the students whom the platform can identify and who have exactly one mark. Feedback would contradict a grade that the sheet keeps. */
export const recipientsOf = (
  { students }: ClassMarks,
  sheet?: FilledSheet,
): readonly MarkedStudent[] => {
  const ids = students.map(({ submitter }) => platformIdOf(submitter));
  return students.filter((_, index) => {
    const id = ids[index] ?? '';
    return id !== '' && ids.indexOf(id) === ids.lastIndexOf(id) && !isKept(sheet?.students.get(id));
  });
};

/**
 * Packs each recipient's feedback under a name that the platform assigns to that student. Canvas returns a file
 * under the name of the submission, such as `paxos.py`, so its feedback is plain text.
 */
export const createFeedbackZip = (
  course: LoadedCourse,
  marks: ClassMarks,
  site: string,
  sheet?: FilledSheet,
): Uint8Array => {
  const assignment = { title: course.title, site, columns: questionColumns(course, marks) };
  const files = recipientsOf(marks, sheet).map((student) => {
    const { platform, prefix } = student.submitter ?? {};
    // Moodle reads a folder with this last underscore in every version, and without it only from 4.1 on.
    return platform === 'Moodle'
      ? [`${prefix}_/feedback.html`, strToU8(formatFeedback(assignment, student))]
      : [`${prefix}_feedback.txt`, strToU8(formatPlainFeedback(assignment, student))];
  });
  return zipSync(Object.fromEntries(files));
};
