// @vitest-environment happy-dom

import { createElement } from 'react';
import { afterEach, expect, it } from 'vitest';
import { PREPARED_PAIR_CAPTIONS } from '../../../narration/pairs/written-stops.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { mustReopenSlide, openSlide } from '../../../session/lecture/slides.ts';
import { stepShownView } from '../../../session/page/step-key.ts';
import { linkToLocation } from '../../../session/routing/address.ts';
import { sharedViewOf } from '../../../session/routing/shared-view.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { pageSession } from '../../../session/store.ts';
import { setSecondCluster } from '../../../session/two-clusters/choose-second-cluster.ts';
import { lectureItem } from '../../author/share/lecture-item.ts';
import { expectEventually, findEnabledByRole, openPage } from '../../testing/open-page.tsx';

/** These tests read only the captions, so they draw no stage. */
const open = (hash, layout) =>
  openPage(hash, layout, () => createElement('div', { 'data-node': '' }));

afterEach(() => useCourseContext.setState(NO_COURSE));

const state = pageSession.store.getState;
const caption = () =>
  document.querySelector('[aria-label="Story"] p')?.textContent.replace(/\s/g, ' ');
const showsTable = () =>
  !document.querySelector('[aria-label="What happened"]').closest('[hidden]');
const textsOf = (id) => [
  ...PREPARED_PAIR_CAPTIONS[id].stops.map(([, text]) => text),
  PREPARED_PAIR_CAPTIONS[id].conclusion,
];
const fingerprints = () =>
  [state().run, state().companion.clock.secondRun()].map((run) => run.fingerprint());

const settle = () =>
  expectEventually(() => {
    pageSession.frame(100);
    return mustReopenSlide() || state().isOpeningLink || pageSession.isBusy();
  }).toBe(false);

const press = async (direction) => {
  stepShownView(direction);
  await settle();
};

const expectCaptions = async (direction, texts) => {
  for (const text of texts) {
    await press(direction);
    await expectEventually(caption).toBe(text);
  }
};

/** Gives a lecture of one item and a closing cluster. */
const lecture = async (address) => {
  const steps = [address, '#/raft/free-play?t=1'].map((each) => ({
    title: 'Item',
    match: each,
    slide: { address: each, title: 'Item' },
  }));
  useCourseContext.setState({ course: { title: 'Pairs', address: '#/course', steps } });
  openSlide(0);
  await settle();
  await expectEventually(() => state().companion !== null).toBe(true);
};

const present = () => open('#/raft/free-play?t=1.5', { isPresenting: true });

const leaveAndReturn = async () => {
  const before = fingerprints();
  await press('next');
  expect(useCourseContext.getState().opened).toBe(1);
  await press('back');
  await expectEventually(showsTable).toBe(true);
  await settle();
  expect(fingerprints()).toEqual(before);
};

it.each(Object.keys(PREPARED_PAIR_CAPTIONS))(
  'the remote plays %s to its table, and back',
  async (id) => {
    const texts = textsOf(id);
    await present();
    await lecture(`#/pair/${id}`);
    await expectEventually(caption).toBe(texts[0]);
    await expectCaptions('next', texts.slice(1, -1));
    expect(showsTable()).toBe(false);
    await expectCaptions('back', [texts.at(-3)]);
    await expectCaptions('next', texts.slice(-2));
    expect(showsTable()).toBe(true);
    await leaveAndReturn();
    await expectCaptions('back', texts.toReversed().slice(1));
    expect(showsTable()).toBe(false);
  },
);

it('Back returns to the table of a pair in which the lecturer has crashed a server', async () => {
  await present();
  await lecture('#/pair/who-was-told');
  await press('next');
  pageSession.intervene({ kind: 'kill', node: 'n3' });
  for (let count = 0; count < 30 && !showsTable(); count++) await press('next');
  await leaveAndReturn();
  await press('back');
  expect(showsTable()).toBe(false);
});

it('outside a lecture the main button takes the repair, which Undo and links follow', async () => {
  const [question, answer] = textsOf('who-answers').slice(-3);
  const page = await open('#/pair/who-answers?t=4.3');
  await page.press('Heal the network');
  await settle();
  await expectEventually(caption).toBe(answer);
  const { hash } = await linkToLocation(pageSession.currentPlace());
  await expectCaptions('back', [question]);
  for (const run of [state().run, state().companion.clock.secondRun()])
    expect(run.world.cutLinks()).not.toEqual([]);
  pageSession.undo();
  await findEnabledByRole('button', 'Heal the network');
  expect(state().run.scenario.script).toHaveLength(6);
  await page.go(`${hash}&tab=figure`);
  await expectEventually(caption).toBe(answer);
});

it.each([
  ['an action', () => pageSession.intervene({ kind: 'kill', node: 'n3' })],
  ['an early repair', () => pageSession.intervene({ kind: 'heal' })],
  ['another seed', () => applySetup(pageSession, { seed: 3 })],
])('%s ends the written captions until it is undone', async (_, change) => {
  const texts = textsOf('sloppy-quorum');
  await open('#/pair/sloppy-quorum?t=1.5');
  await expectCaptions('next', texts.slice(1, 3));
  change();
  await settle();
  await expectEventually(() => texts.includes(caption())).toBe(false);
  await press('next');
  expect(texts).not.toContain(caption());
  pageSession.undo();
  await settle();
  await expectEventually(caption).toBe(texts[2]);
});

it('a rehearsed part has its introduction, but neither the repair nor the conclusion', async () => {
  const texts = textsOf('who-answers');
  await open('#/pair/who-answers?t=4.3', { isPresenting: true });
  await lecture((await lectureItem('until-now', sharedViewOf(pageSession))).link);
  await expectEventually(caption).toBe(texts[0]);
  await expectCaptions('next', texts.slice(1, -2));
  await press('next');
  await expectEventually(showsTable).toBe(true);
  expect(caption()).toBe(texts.at(-3));
  await leaveAndReturn();
});

it('the user’s own pair ends on its table, also if its second cluster takes longer', async () => {
  await open('#/multi-master/free-play?t=1.5', { isPresenting: true });
  pageSession.intervene({ kind: 'kill', node: 'n1' });
  await setSecondCluster(pageSession, { protocol: 'raft', title: 'Raft' });
  await settle();
  await lecture((await lectureItem('whole', sharedViewOf(pageSession))).link);
  for (let count = 0; count < 20 && !showsTable(); count++) await press('next');
  expect(caption()).toMatch(/^The table lists/);
  await leaveAndReturn();
});
