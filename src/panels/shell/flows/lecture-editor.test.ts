// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { courseAddress, readCourseAddress } from '../../../course/address.ts';
import { itemBlocksOf } from '../../../course/course.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { readDrafts } from '../../../session/course/drafts.ts';
import { copyLecture, listLectures } from '../../../session/lecture/stored-lectures.ts';
import {
  expectEventually,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';

const lecture = (title) =>
  parseCourse(`# Course: ${title}\n- abd/first-visit\n- abd/free-play?t=1\n- abd/free-play?t=2`);
const titles = () => listLectures().map(({ course }) => course.title);

it('deletes a lecture with all its versions, and Undo brings them back', async () => {
  const [, second] = ['One', 'Two'].map((title) => copyLecture(lecture(title)));
  const page = await openPage(courseAddress(second, 'edit'));
  await page.press('Remove step 1.1');
  const stored = readDrafts();
  await page.go('#/course/teach');
  const tile = await findEnabledByRole('region', 'Two');
  await page.user.dblClick(await findEnabledByRole('button', 'Delete', tile));
  expect(readDrafts().map(({ title }) => title)).toEqual(['One']);
  await page.keys('{Enter}');
  expect(titles()).toEqual(['Two', 'One']);
  expect(new Set(readDrafts())).toEqual(new Set(stored));
});

it('removes one slide at a double click', async () => {
  const page = await openPage(courseAddress(copyLecture(lecture('One')), 'edit'));
  await page.user.dblClick(await findEnabledByRole('button', 'Remove step 1.1'));
  expect(itemBlocksOf(listLectures()[0].course)).toHaveLength(2);
});

it('numbers a title that another lecture has, and says so', async () => {
  const [, second] = ['One', 'Two'].map((title) => copyLecture(lecture(title)));
  const page = await openPage(courseAddress(second, 'edit'));
  page.fill(await findEnabledByRole('textbox', 'Title'), 'One');
  await expectText('alert').toContain('saved as “One (2)”');
  await expectEventually(() => readCourseAddress(location.hash).title).toBe('One (2)');
  expect(titles()).toEqual(['One (2)', 'One']);
  page.fill(await findEnabledByRole('textbox', 'Title'), 'One more');
  expect(titles()).toEqual(['One more', 'One']);
  expect(queryAllByRole('alert')).toEqual([]);
});

it('counts free play as a slide only if it was opened as one', async () => {
  const address = courseAddress(parseCourse('# Course: L\n- raft/free-play\n- raft/free-play?t=2'));
  const page = await openPage(`${address}?item=2`);
  await expectText('banner').toContain('Slide 2 of 2');
  for (const hash of ['#/', '#/raft/free-play', '#/raft/free-play?t=1']) {
    await page.go(address);
    await page.go(hash);
    await findEnabledByRole('link', 'Library');
    expect(queryAllByRole('link', /Next slide|Finish/), hash).toEqual([]);
  }
});
