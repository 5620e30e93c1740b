import { expect, test } from 'vitest';
import { parseCourse } from '../../../course/course-text.ts';
import { parseStudentFile } from '../../../course/homework/submission.ts';
import { loadCourse } from '../../../course/load-course.ts';
import { openWorkFolder } from '../../../session/course/folder.ts';
import { prepareProgressImport } from './student-files.ts';

test('an import can raise the count of resets, but never lowers it', async () => {
  const course = await loadCourse(parseCourse('# Assignment: Week 1\n- abd/first-visit'));
  const folder = openWorkFolder(course, course.items);
  const countAfterImport = async (restarts: number): Promise<number> => {
    const { checksum, title } = course;
    const header = { format: 'quorate-progress', version: 1, link: '', savedAt: '' };
    const file = JSON.stringify({ ...header, title, checksum, restarts, work: {} });
    (await prepareProgressImport(course, parseStudentFile(file), ''))();
    return folder.countRestarts();
  };
  folder.reset();
  folder.reset();
  expect(await countAfterImport(1)).toBe(2);
  expect(await countAfterImport(3)).toBe(3);
});
