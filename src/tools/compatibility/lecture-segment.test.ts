// @vitest-environment happy-dom
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { courseAddress } from '../../course/address.ts';
import { parseCourse } from '../../course/course-text.ts';
import { loadCourse } from '../../course/load-course.ts';
import { presentLecture, pressUntilLectureEnds } from '../../panels/testing/remote.tsx';
import { loadProtocol } from '../../protocols/index.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { NO_COURSE, useCourseContext } from '../../session/course/context.ts';
import { addToLecture, loadRunOfPreviousItem } from '../../session/lecture/edit-lecture.ts';
import { findFirstChangedActionMicros } from '../../session/lecture/first-change.ts';
import { resolveLinkedRun } from '../../session/lecture/last-run.ts';
import { listLectures } from '../../session/lecture/stored-lectures.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { Run } from '../../sim/run/run.ts';
import files from './released/files-1234feef.json';

// Release 1.7.0 wrote this lecture: a commit, a slow network, longer timeouts, a crash and a role play.
const LECTURE = parseCourse(files['lecture.txt']);

afterEach(() => useCourseContext.setState(NO_COURSE));

it('keeps the presses of a released lecture, and explains a phase once on each slide', async () => {
  const titles = (await loadCourse(LECTURE)).items.map(({ title }) => title);
  await presentLecture(courseAddress(LECTURE));
  const screens = await pressUntilLectureEnds('PageDown');
  const slides = titles.map((title) => screens.filter((each) => each.startsWith(`[${title}]`)));
  expect(slides.map(({ length }) => length)).toEqual([5, 9, 12, 7, 11]);
  const count = (text) => slides.map((each) => each.filter((line) => line.includes(text)).length);
  expect(count('A prepared participant has logged its vote')).toEqual([1, 1, 1, 1, 0]);
  expect(Math.max(...count('Yes on'))).toBeGreaterThan(1);
}, 600_000);

it('names each slide after the first action that it plays', async () => {
  const titles = (await loadCourse(LECTURE)).items.map(({ title }) => title);
  expect(titles.slice(0, 4)).toEqual([
    expect.stringMatching(/^c1 asks n1 to commit/),
    expect.stringMatching(/^From now on, [^,]*200 ms/),
    expect.stringMatching(/^With .*timeouts/),
    expect.stringMatching(/^c1 asks.*n1 crashes/),
  ]);
  expect(titles.join()).not.toContain('150');
});

it('begins a run with longer timeouts where the network turns slow', async () => {
  const [, slow, longer] = (await loadCourse(LECTURE)).items;
  const [before, after] = await Promise.all(
    [slow, longer].map(({ address }) => resolveLinkedRun(address)),
  );
  const run = Run.start(after.protocol, after.scenario);
  run.advanceTo(1_513_491);
  const turn = after.scenario.script.find(({ intervention }) => intervention.betweenServers);
  const startMicros = await findFirstChangedActionMicros(run, {
    scenario: before.scenario,
    endMicros: 1_370_286,
  });
  expect(startMicros).toBe(turn.atMicros);
});

it('continues a run after a class vote', async () => {
  onTestFinished(() => localStorage.clear());
  const [commit, , , , vote] = (await loadCourse(LECTURE)).items;
  await addToLecture({ link: vote.address, title: '' }, undefined, {
    link: commit.address,
    title: '',
  });
  expect(await loadRunOfPreviousItem(listLectures()[0].id)).toMatchObject({ endMicros: 1_052_257 });
});

it('begins at the first action if a new setting changes it too', async () => {
  const protocol = await loadProtocol('abd');
  const rehearse = async (nodes) => {
    const play = await openFreePlay(protocol, undefined, { nodes });
    for (let count = 0; count < 2; count++) {
      sendDefaultWrite(undefined, play.session);
      play.follow();
    }
    return play.run();
  };
  const [before, after] = [await rehearse(3), await rehearse(5)];
  expect(
    await findFirstChangedActionMicros(after, {
      scenario: before.scenario,
      endMicros: before.nowMicros,
    }),
  ).toBe(after.scenario.script.find(({ atMicros }) => atMicros > 0).atMicros);
});
