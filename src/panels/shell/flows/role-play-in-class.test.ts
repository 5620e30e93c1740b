// @vitest-environment happy-dom
import { act } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { courseAddress } from '../../../course/address.ts';
import { itemBlocksOf } from '../../../course/course.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { startOfLecture } from '../../../course/export/starts.ts';
import { describeOmitted } from '../../../course/lecture/omitted.ts';
import { loadCourse } from '../../../course/load-course.ts';
import { loadRolePlay } from '../../../protocols/load-role-play.ts';
import { ROLE_PLAYS } from '../../../protocols/role-plays.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { listLectures } from '../../../session/lecture/stored-lectures.ts';
import { stepShownView } from '../../../session/page/step-key.ts';
import { useOpenedRolePlay } from '../../../session/role-play/opened.ts';
import { loadPrintedDecisions } from '../../../session/role-play/print.ts';
import { forgetChoices } from '../../../session/role-play/progress.ts';
import { pageSession } from '../../../session/store.ts';
import {
  expectEventually,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';

const VOTE = '#/two-phase-commit/be-a-server?decision=2';

afterEach(() => {
  useCourseContext.setState(NO_COURSE);
  localStorage.clear();
});

const playerNow = () => useOpenedRolePlay.getState().player;
const stateNow = () => playerNow().store.getState();
const lectureOf = (links) =>
  parseCourse(`# Course: Votes\n${links.map((link) => `- ${link.slice(2)}\n`).join('')}`);

const untilShown = () =>
  expectEventually(() => {
    const { isOpeningLink, route } = pageSession.store.getState();
    const isOpening = isOpeningLink || useCourseContext.getState().requested !== undefined;
    return (
      !isOpening &&
      route.kind === 'role-play' &&
      queryAllByRole('heading', /^Be a server/).length > 0
    );
  }).toBe(true);

const present = async (...links) => {
  const page = await openPage(courseAddress(lectureOf(links)));
  await page.press('Present');
  await untilShown();
  return page;
};

/** Names the slide, the decision and what is shown of it. */
const screenNow = () => {
  const { index, isOver, shown } = stateNow();
  const result = shown && (shown.kind === 'correct' ? 'answer' : 'other');
  return `${useCourseContext.getState().opened + 1}: ${isOver ? 'list' : `${index + 1} ${result ?? 'question'}`}`;
};

/** Returns the screen at the start, and after each press of the remote up to the lecture's edge. */
const walk = async (direction) => {
  const screens = [];
  pageSession.announce('');
  while (!pageSession.store.getState().announcement.endsWith('of the lecture.')) {
    expect(screens.push(screenNow())).toBeLessThan(100);
    act(() => stepShownView(direction));
    await untilShown();
  }
  return screens;
};

const sharedHash = async () => new URL((await findEnabledByRole('textbox', /^Link/)).value).hash;

it('asks one decision, shows a harm and the answer, and goes on', async () => {
  await present(`${VOTE}&last=2`, '#/two-phase-commit/be-a-server?decision=4&last=5');
  const screens = await walk('next');
  expect(screens).toEqual([
    ...['1: 2 question', '1: 2 other', '1: 2 answer'],
    ...['2: 4 question', '2: 4 answer', '2: 5 question', '2: 5 answer', '2: list'],
  ]);
  expect(await walk('back')).toEqual(screens.toReversed());
});

it('takes back each press, also into a slide of several decisions', async () => {
  await present(`${VOTE}&last=3`, `${VOTE}&last=2&show=2`, `${VOTE}&last=2`);
  const screens = await walk('next');
  expect(await walk('back')).toEqual(screens.toReversed());
  expect(await walk('next')).toEqual(screens);
});

it('plays the class’s vote in place of the harm, and goes on by the button', async () => {
  const page = await present(`${VOTE}&last=2`, `${VOTE}&last=2&show=2`);
  await page.keys('3');
  await page.press('Next');
  await expectEventually(screenNow).toBe('2: 2 question');
  await page.press('Next');
  expect(stateNow().shown.option).toBe(stateNow().question.decision.options[1]);
  await page.press('Show answer');
  expect(screenNow()).toBe('2: 2 answer');
});

it.each(ROLE_PLAYS)(
  'shows a violation first wherever a decision of $title has one',
  async ({ protocol }) => {
    const { decisions } = await loadRolePlay(protocol);
    const page = await openPage(`#/${protocol}/be-a-server`);
    for (const [index, { options }] of decisions.entries()) {
      await page.go(`#/${protocol}/be-a-server?decision=${index + 1}&last=${index + 1}`);
      const kinds = options.map((option) => playerNow().prepare(option).kind);
      act(() => playerNow().step('next'));
      if (kinds.includes('violation')) expect(stateNow().shown.kind).toBe('violation');
      if (stateNow().shown.kind !== 'correct') act(() => playerNow().step('next'));
      expect(stateNow()).toMatchObject({ index, shown: { kind: 'correct' } });
    }
  },
);

// These are the presses that 1.7.0 took from a role play's first decision.
it.each([
  ['raft', 13],
  ['paxos', 11],
  ['two-phase-commit', 13],
  ['primary-backup', 13],
  ['abd', 11],
  ['dynamo', 11],
  ['mutual-exclusion', 11],
  ['causal-broadcast', 9],
])('ends a slide of %s that names no last decision after %i presses', async (id, presses) => {
  await present(`#/${id}/be-a-server`);
  const screens = await walk('next');
  expect([screens.length, screens.at(-1)]).toEqual([presses, '1: list']);
});

it('adds slides that name their last decision', async () => {
  const page = await openPage(VOTE);
  const add = async (part, lecture) => {
    await page.press('Add to');
    await page.user.click(
      [...document.querySelectorAll('[role^="menuitem"]')].find(({ textContent }) =>
        textContent.includes(part),
      ),
    );
    const count = listLectures().flatMap(({ course }) => itemBlocksOf(course)).length;
    await page.click('menuitem', lecture);
    await expectText('dialog').toContain(`as slide ${count + 1}.`);
  };
  await page.press('Share');
  await add('Only this decision', 'New lecture');
  await add('From here on', /^Lecture/);
  await page.keys('{Escape}');
  await page.keys('2');
  await page.press('Share');
  await add('Only this decision', /^Lecture/);
  expect(itemBlocksOf(listLectures()[0].course).map(({ link }) => link)).toEqual([
    `${VOTE}&last=2`,
    `${VOTE}&last=${playerNow().decisions.length}`,
    `${VOTE}&last=2&show=2`,
  ]);
});

it('shares a result with a note, which stays text and is not the reader’s choice', async () => {
  const note = '<b>Why</b> did “n3” abort? &choice=3';
  const page = await openPage(VOTE);
  await page.press('Share');
  expect(await sharedHash()).toBe(VOTE);
  expect(queryAllByRole('button', /Diagram/).map(({ disabled }) => disabled)).toEqual([true]);
  await page.keys('{Escape}');
  await page.keys('1');
  const { heading, text } = stateNow().shown;
  await page.press('Share');
  await Promise.all([findEnabledByRole('button', /Picture/), findEnabledByRole('button', /HTML/)]);
  page.fill(await findEnabledByRole('textbox', 'Note or question'), note);
  const hash = await sharedHash();
  await page.go('#/slide/1');
  // The reader's browser does not have the sender's choice.
  forgetChoices('two-phase-commit');
  await page.go(hash);
  await expectEventually(() => document.querySelector('q')?.textContent).toBe(note);
  expect(stateNow()).toMatchObject({ index: 1, isMoving: false, shown: { heading, text } });
  expect(stateNow().firstChoices[1]).toBe('revealed');
  act(() => playerNow().ask(2));
  expect(document.querySelector('q')).toBeNull();
});

it('opens a link whose note is cut short, and says so', async () => {
  await openPage(`${VOTE}&choice=1&note=BEMxC8`);
  expect(stateNow().shown).not.toBeNull();
  expect(pageSession.store.getState().notices).toEqual([expect.stringContaining('incomplete')]);
});

it('puts a role play in a lecture’s file', async () => {
  const course = await loadCourse(lectureOf([`${VOTE}&last=2`]));
  expect(describeOmitted(course)).toBeNull();
  expect(startOfLecture(course)).toMatchObject({
    protocols: ['two-phase-commit'],
    rolePlays: ['two-phase-commit'],
    slides: [{ title: 'Be a server: Two-phase commit, decision 2' }],
  });
});

it.each([
  [`${VOTE}&last=2`, [2]],
  [`${VOTE}&last=4`, [2, 3, 4]],
  [VOTE, [2, 3, 4, 5, 6]],
])('prints each question of %s', async (address, numbers) => {
  const printed = await loadPrintedDecisions(address, new AbortController().signal);
  const { decisions } = await loadRolePlay('two-phase-commit');
  expect(printed.map(({ question }) => question)).toEqual(
    numbers.map((number) => decisions[number - 1].scene),
  );
  expect(printed[0].answer).toMatch(/^[A-C]\. Keep waiting/);
});
