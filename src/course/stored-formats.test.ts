import { expect, test } from 'vitest';
import { readCourse, readCourseAddress } from './address.ts';
import { checkAt } from './checks/library.ts';
import { drawPaperOfVersion } from './checks/paper-versions.ts';
import { markClass } from './homework/marking.ts';
import { parseStudentFile } from './homework/submission.ts';
import { loadCourse } from './load-course.ts';
import { decodeState } from './platforms/saved-state.ts';
import { measureProgress } from './progress.ts';
import { readChapter } from './testing/chapters.ts';
import unfinished from './testing/unfinished-work.json' with { type: 'json' };
import stored from './testing/version-1.json' with { type: 'json' };
import { paperVersionOf } from './work.ts';

// The samples stand for links and files that users already have. Never regenerate them.
const course = await loadCourse(readCourseAddress(stored.link));

test('a version 1 submission keeps its marks', async () => {
  const { students } = await markClass(course, [
    new File([JSON.stringify(stored.submission)], 'a.json'),
  ]);
  expect(students).toMatchObject([{ points: 6, notes: [] }]);
});

test('a version 1 platform state resumes', async () => {
  const work = decodeState(course.items, stored.platformState);
  expect(await measureProgress(course.items, work)).toMatchObject({ points: 6, done: 4 });
});

const expectSameQuestions = async (work, key: string): Promise<void> => {
  const { paper } = work[key];
  const check = checkAt(`#/${key}`);
  const { questions } = await drawPaperOfVersion(
    paperVersionOf(paper),
    check,
    paper.seed,
    readChapter,
  );
  const fieldCounts = new Map(questions.map(({ id, exercise }) => [id, exercise.fields.length]));
  expect(Object.keys(paper.responses)).not.toEqual([]);
  for (const [id, responses] of Object.entries(paper.responses))
    expect(responses).toHaveLength(fieldCounts.get(id));
};

test('an exported paper without a version reopens with its questions', () =>
  expectSameQuestions(unfinished.progress.work, 'exercise/check/quorums'));

test('a platform’s paper without a version reopens with its questions', async () => {
  const { items } = await loadCourse(readCourse(unfinished.platformAssignment));
  await expectSameQuestions(decodeState(items, unfinished.platformState), 'exercise/check/raft');
});

test('a submission with an unfinished paper and points by skill resumes', async () => {
  const { items } = await loadCourse(readCourseAddress(unfinished.progress.link));
  const { work } = parseStudentFile(JSON.stringify(unfinished.submission));
  expect(await measureProgress(items, work)).toMatchObject({ points: 0.5 });
});
