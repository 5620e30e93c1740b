import { expect } from '@playwright/test';
import { courseAddress } from '../src/course/address.ts';
import { createAssignment } from '../src/course/course.ts';
import { toldOf, waitForRun } from './cluster.ts';
import { test } from './host.ts';
import { waitUntilSettled } from './settled.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1366, height: 657 } });

const buttonOf = (page, name) => page.getByRole('button', { name, exact: true });
const noticeOf = (page) => page.getByRole('status', { name: 'Page status' });

const openAndCrash = async (page, host) => {
  await page.goto(`${host.url}#/raft/free-play?t=1`);
  await waitForRun(page);
  await waitUntilSettled(page, { includesPrefetch: true });
  await page.keyboard.type('2k');
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
  await waitUntilSettled(page, { includesPrefetch: true });
};

for (const [name, stall, giveUp] of [
  ['a link to a run', (page) => page.evaluate('location.hash = "#/paxos"'), 'Escape'],
  [
    'a link to a page',
    (page) => page.getByRole('link', { name: 'Help', exact: true }).click(),
    'Escape',
  ],
  [
    'a link, given up by mouse,',
    (page) => page.evaluate('location.hash = "#/paxos"'),
    'Go back (Esc)',
  ],
  ['Share', (page) => buttonOf(page, 'Share').click(), 'Escape'],
])
  test(`${name} says that it has stalled, and leaves a working page`, async ({ page, host }) => {
    await openAndCrash(page, host);
    const release = host.holdScripts();
    await stall(page);
    await expect(noticeOf(page)).toContainText('Still loading');
    await (giveUp === 'Escape' ? page.keyboard.press(giveUp) : buttonOf(page, giveUp).click());
    await expect(noticeOf(page)).toBeHidden();
    await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
    await buttonOf(page, 'Undo').click();
    await expect(toldOf(page, 'n2')).toHaveAccessibleName(/up/);
    release();
    await waitUntilSettled(page);
    await expect(page).toHaveURL(/#\/raft\/free-play/);
    await expect(page.getByRole('dialog')).toBeHidden();
  });

test('a checker that closes in silence is replaced', async ({ page, host }) => {
  await openAndCrash(page, host);
  await expect.poll(() => page.workers().length).toBeGreaterThan(0);
  for (const worker of page.workers()) await worker.evaluate('close()').catch(() => {});
  await page.goto(`${host.url}#/primary-backup/stale-read?t=99`);
  await expect(page.getByText('Linearizability was violated').first()).toBeVisible();
});

test('the marking page asks before it unloads its files', async ({ page, host }) => {
  await page.goto(
    host.url + courseAddress(createAssignment('Week 1', ['#/raft/figure-8']), 'mark'),
  );
  const chooser = page.waitForEvent('filechooser');
  await buttonOf(page, 'Choose files').click();
  await (await chooser).setFiles({
    name: 'ada.json',
    mimeType: 'application/json',
    buffer: Buffer.from('{}'),
  });
  await expect(page.getByText('1 file added')).toBeVisible();
  const question = page.waitForEvent('dialog');
  await page.evaluate('void setTimeout(() => location.reload())');
  expect((await question).type()).toBe('beforeunload');
  await (await question).dismiss();
  await expect(page.getByText('1 file added')).toBeVisible();
});
