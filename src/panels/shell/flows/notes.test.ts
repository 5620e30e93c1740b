// @vitest-environment happy-dom
import { describe, expect, it } from 'vitest';
import { packNote } from '../../../scenario/links/note.ts';
import { toggleCrash } from '../../../session/actions/commands.ts';
import { pageSession } from '../../../session/store.ts';
import {
  expectEventually,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';
import { readSpokenPageText } from '../assistance/read-page.ts';

const QUESTION = 'Why <b>n4</b>?';
const state = pageSession.store.getState;
const expectNote = (text) =>
  expectEventually(() => document.querySelector('q')?.textContent).toBe(text);
const moment = () => [state().run.nowMicros, state().run.fingerprint()];

const playOn = () => {
  for (let frame = 0; frame < 5_000 && state().mode === 'playing'; frame++) pageSession.frame(100);
};

const crashAndWait = async () => {
  toggleCrash(pageSession);
  pageSession.pause();
  pageSession.seekTo(state().run.nowMicros + 600_000);
  await expectEventually(() => state().pendingSeek).toBeNull();
};

/** Shares a page with a note, and opens the link. */
const receive = async (hash, act, text) => {
  const page = await openPage(hash);
  await act?.();
  await page.press('Share');
  page.fill(await findEnabledByRole('textbox', 'Note or question'), text);
  const link = await findEnabledByRole('textbox', 'Link to this moment');
  await expectEventually(() => link.value).toContain('&note=');
  expect(location.hash).not.toContain('note=');
  const sent = moment();
  await page.go(new URL(link.value).hash);
  await expectNote(text);
  expect([moment(), state().notices]).toEqual([sent, []]);
  return page;
};

describe.each([
  ['free play', '#/raft/free-play?t=1', crashAndWait],
  ['an untouched cluster', '#/raft/free-play?t=1'],
  ['a story', '#/abd/first-visit?t=0.05'],
  ['a pair', '#/raft/free-play?t=1&with=primary-backup', crashAndWait],
])('in %s', (_, hash, act) => {
  it('keeps a question through the replay, in a pause and in the address', async () => {
    const page = await receive(hash, act, QUESTION);
    const sent = moment();
    await page.press('Watch from the start');
    pageSession.pressPause();
    expect(state().run.nowMicros).toBeLessThan(sent[0]);
    await findEnabledByRole('button', 'Show captions');
    await expectNote(QUESTION);
    expect(readSpokenPageText({ ...state(), announcement: 'n4 wins.' }).announcement).toBe('');
    expect(location.hash).toContain('note=');
    expect(pageSession.currentPlace().view.note).toBeUndefined();
    pageSession.play();
    playOn();
    await findEnabledByRole('button', 'Watch again');
    expect(moment()).toEqual(sent);
    await page.press('Show caption');
    await expectNote(undefined);
    await expectEventually(() => location.hash).not.toContain('note=');
  });

  it('puts a note away at an action, and brings it back with Undo or the replay', async () => {
    const page = await receive(hash, act, 'Look at n4.');
    const expectShown = async (text) => {
      await expectNote(text);
      await expectEventually(() => location.hash.includes('note=')).toBe(text !== undefined);
    };
    await crashAndWait();
    await expectShown(undefined);
    pageSession.undo();
    await expectShown('Look at n4.');
    await crashAndWait();
    await expectShown(undefined);
    await page.click('button', 'Watch from the start', await findEnabledByRole('banner'));
    expect(document.querySelector('q')).toBeNull();
    playOn();
    await expectNote('Look at n4.');
  });
});

it('ends the replay at the note, even if a jump passes it', async () => {
  const page = await openPage(`#/raft/free-play?t=1&note=${packNote(QUESTION)}`);
  await page.press('Watch from the start');
  pageSession.seekTo(2_000_000);
  await findEnabledByRole('button', 'Watch again');
  expect(state().run.nowMicros).toBe(1_000_000);
});

it('lets the reader edit or clear a note before sharing it onward', async () => {
  const page = await openPage(`#/raft/figure-8?t=0.43&note=${packNote(QUESTION)}`);
  await page.press('Share');
  const field = await findEnabledByRole('textbox', 'Note or question');
  expect(field.value).toBe(QUESTION);
  page.fill(field, 'x'.repeat(152));
  await expectText('alert').toContain('Remove 12 characters.');
  page.fill(field, '');
  await expectEventually(() => queryAllByRole('textbox', 'Link to this moment')[0]?.value).toMatch(
    /t=0.43$/,
  );
});

it('opens the run of a note that was cut off, with a notice', async () => {
  await openPage(`#/raft/free-play?t=1&note=${packNote(QUESTION).slice(0, -4)}`);
  expect(state().notices).toEqual([expect.stringContaining('had a note, but it is incomplete')]);
  expect(state().run.nowMicros).toBe(1_000_000);
});
