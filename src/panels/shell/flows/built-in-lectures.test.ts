// @vitest-environment happy-dom

import { afterEach, expect, it } from 'vitest';
import { PROBLEMS } from '../../../course/design/problems.ts';
import { formatCourse } from '../../../course/format-course.ts';
import { listBuiltInLectures } from '../../../course/lecture/library.ts';
import { fitsInFile } from '../../../course/lecture/omitted.ts';
import { textSlidesOf } from '../../../course/lecture/text-slides.ts';
import { loadCourse } from '../../../course/load-course.ts';
import { preparedPairTourOf } from '../../../narration/pairs.ts';
import { readView } from '../../../scenario/links/view.ts';
import { secondClusterOf } from '../../../session/branches/branches.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { mustReopenSlide, openSlide, slidesOf } from '../../../session/lecture/slides.ts';
import { listLectures } from '../../../session/lecture/stored-lectures.ts';
import { pageSession } from '../../../session/store.ts';
import { lockQuestions } from '../../../session/story/lock-questions.ts';
import {
  expectEventually,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';

const lectures = listBuiltInLectures();
const state = pageSession.store.getState;
const textOf = (selector) => document.querySelector(selector)?.textContent ?? '';

afterEach(() => {
  localStorage.clear();
  useCourseContext.setState(NO_COURSE);
});

const present = async ({ title }) => {
  const page = await openPage('#/course/teach');
  await page.click('button', 'Present', await findEnabledByRole('region', title));
  await findEnabledByRole('navigation', 'Lecture');
  return page;
};

const show = async (index) => {
  const { loadCount } = state();
  openSlide(index);
  await expectEventually(() => mustReopenSlide() || state().isOpeningLink).toBe(false);
  expect(state().route.kind).toBe('run');
  await expectEventually(
    () => state().loadCount !== loadCount && state().pendingSeek === null,
  ).toBe(true);
};

/** Returns the first stop with a question whose outcome the item also plays. */
const findQuestion = () => {
  const { start, end } = useCourseContext.getState().span;
  return state().run.scenario.captions?.find(
    ({ ask, atMicros }) => ask && atMicros >= start.atMicros && atMicros < end.atMicros,
  );
};

it.each(lectures)('asks before it shows in every run of $title', async (lecture) => {
  await present(lecture);
  const slides = slidesOf(useCourseContext.getState());
  for (const [index, { address, paragraphs, title }] of slides.entries()) {
    if (paragraphs || address.startsWith('#/design/')) continue;
    await show(index);
    expect(state().notices, title).toEqual([]);
    const { end, question, tab } = readView(address);
    const tour = preparedPairTourOf(secondClusterOf(state().tree));
    // An excerpt would drift if its story or pair were retimed.
    if (end)
      expect(
        (tour?.stops ?? state().run.scenario.captions).map(({ atMicros }) => atMicros),
        title,
      ).toEqual(expect.arrayContaining([state().run.nowMicros, end.atMicros]));
    // A pair introduces its clusters before it asks.
    const asking = tour?.stops.find(({ text }) => text.endsWith('?'));
    if (asking) pageSession.seekTo(asking.atMicros);
    const stop = findQuestion();
    if (stop) {
      pageSession.seekTo(stop.atMicros);
      await expectEventually(() => textOf('[aria-label="Question"] h2')).toContain(
        stop.ask.question,
      );
    } else if (question === 'region-fails')
      // The class predicts the row below “No failure”. Other rows may be given.
      for (const cell of [2, 3]) expect(state().hiddenCases.revealed, title).not.toContain(cell);
    else if (tab === 'what-if') expect(state().hiddenCases.revealed, title).toEqual([]);
    else
      await expectEventually(() =>
        ['[aria-label="Lecture"] b', '[aria-label="Story"] p', '[aria-label="Question"] h2']
          .map(textOf)
          .join(),
      ).toContain('?');
    expect(
      state().run.broken.filter(({ atEvent }) => atEvent < state().run.eventCount),
      title,
    ).toEqual([]);
    if (!title.startsWith('Over to the class')) continue;
    await expectEventually(() => textOf('[aria-label="Story"] p')).toMatch(/^Over to the class/);
    expect(state().run.scenario.script).toEqual([]);
    await findEnabledByRole('button', /^Partition/);
  }
  expect(
    slides.some(({ address, title }) =>
      /^(Over to the class|#\/design\/)/m.test(`${title}\n${address}`),
    ),
  ).toBe(true);
});

it.each(lectures)('downloads $title whole, with each design problem as slides', async (lecture) => {
  const { items } = await loadCourse(lecture);
  const texts = textSlidesOf(lecture);
  for (const [index, item] of items.entries()) {
    if (fitsInFile(item)) continue;
    const { title } = PROBLEMS.find(({ id }) => item.address === `#/design/${id}`);
    expect(texts.findLast(({ itemCount }) => itemCount === index).title).toContain(title);
    expect(texts.find(({ itemCount }) => itemCount === index + 1).title).toContain(title);
  }
  expect(items.filter((item) => !fitsInFile(item)).length).toBeLessThanOrEqual(2);
});

it('asks the class afresh after a rehearsal', async () => {
  const page = await present(lectures[0]);
  const { items } = await loadCourse(lectures[0]);
  const slides = slidesOf(useCourseContext.getState());
  const ask = async () => {
    for (const item of items.filter(({ questions }) => questions.length > 0)) {
      await show(slides.findIndex(({ address }) => address === item.address));
      if (findQuestion()) break;
    }
    pageSession.seekTo(findQuestion().atMicros);
    return findEnabledByRole('region', 'Question');
  };
  await page.user.click(queryAllByRole('button', undefined, await ask())[0]);
  expect(Object.keys(state().answers)).toHaveLength(1);
  lockQuestions(state().run);
  const question = await ask();
  expect(question.querySelector('[aria-pressed="true"]')).toBeNull();
  expect(question.textContent).not.toContain('You have seen the outcome');
});

it('keeps each copy as a lecture of its own', async () => {
  const [lecture] = lectures;
  const page = await openPage('#/course/teach');
  for (const title of [lecture.title, `${lecture.title} (2)`]) {
    await page.press('Make a copy');
    expect((await findEnabledByRole('textbox', 'Title')).value).toBe(title);
    expect(formatCourse(listLectures()[0].course)).toBe(formatCourse({ ...lecture, title }));
    await page.go('#/course/teach');
  }
  expect(listLectures()).toHaveLength(2);
});
