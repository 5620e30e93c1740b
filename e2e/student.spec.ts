import type { Page } from '@playwright/test';
import {
  choose,
  nextMomentsUntil,
  nodeOf,
  openDockTab,
  openLink,
  shared,
  shownSeconds,
  slice,
  stageOf,
  toldOf,
  visibleState,
  waitForFrames,
} from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('the page opens on a running cluster', { tag: '@quick' }, async ({ page }) => {
  await openLink(page, '');
  await expect(page.getByRole('button', { name: 'Guided story' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Follow a write' })).toBeVisible();
  const before = await shownSeconds(page);
  await expect.poll(() => shownSeconds(page)).toBeGreaterThan(before);
});

test('kill the leader, and see another one elected in a higher term', { tag: '@quick' }, async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/leader, term 1, up/);
  await nodeOf(page, 'n3').click();
  await page.getByRole('button', { name: 'Crash this server' }).click();
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/down/);
  const leader = stageOf(page).getByRole('button', { name: /^n[1245], leader, term [2-9], up/ });
  await nextMomentsUntil(page, leader);
  await openDockTab(page, 'Events');
  await expect(page.getByRole('region', { name: 'Events', exact: true })).toContainText(
    /wins term [2-9]/,
  );
});

test('choose what two generals agree on, and see the two battles that one of them cannot tell apart', async ({
  page,
}) => {
  await openLink(page, '#/two-generals/order-and-ack?t=0.2');
  await page.getByRole('tab', { name: 'Which messenger decides?' }).click();
  await expect(page.getByText('Message 2 decides').first()).toBeVisible();
  await page.getByRole('button', { name: 'Increase: Messages n2 needs' }).click();
  await page.getByRole('button', { name: 'Increase: Messages in the exchange' }).click();
  await expect(page.getByText('Message 3 decides').first()).toBeVisible();
  await page.getByRole('button', { name: 'Compare loss and delivery' }).click();
  const battles = page.getByRole('dialog', { name: 'n1 cannot distinguish these runs' });
  await expect(battles).toContainText('Message 3 is lost');
});

test('time is stopped and let run, and a double click crashes the leader and nobody else', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await choose(page, 'More', 'By hand');
  await choose(page, 'More', 'Let time run');
  await expect(page.getByRole('button', { name: 'More' })).toHaveAttribute('data-active', 'false');
  await page.getByRole('button', { name: 'Crash leader' }).dblclick();
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/down/);
  await expect(page.getByRole('button', { name: 'Crash n1' })).toBeVisible();
  await expect(stageOf(page).getByRole('button', { name: /^n\d, down/ })).toHaveCount(1);
});

/** The cells of a node's log in the matrix below the stage: `term and value, committed or not`. */
const logOf = async (page: Page, node: string): Promise<readonly string[]> =>
  page
    .getByRole('table', { name: /^The servers’ logs/ })
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name: new RegExp(`^${node}\\b`) }) })
    .getByRole('cell')
    .allTextContents();

test('the leader on the smaller side takes a write that is overwritten once it is healed', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await page.keyboard.press('g');
  // n3 leads; the line parts n3 and n4, at the bottom, from the others.
  await slice(page, [0.05, 0.57], [0.97, 0.57]);
  await expect(stageOf(page)).toContainText(/3 of 5/);
  await expect(stageOf(page)).toContainText(/2 of 5/);

  await page.keyboard.press('3');
  await page.keyboard.press('w');
  for (let events = 0; events < 12; events++) await page.keyboard.press('.');
  await expect.poll(async () => (await logOf(page, 'n3')).join(' ')).toContain('1 x=100');
  await page
    .locator('button[data-tip*="Why is it not committed?"]', { hasText: 'x=100' })
    .first()
    .click();
  await expect(page.getByRole('region', { name: 'Story' })).toContainText(
    /Why has n3 not committed x=100.*all three links are cut/,
  );

  const second = stageOf(page).getByRole('button', { name: /^n[125], leader, term [2-9], up/ });
  await nextMomentsUntil(page, second);
  expect((await logOf(page, 'n3')).join(' ')).toContain('1 x=100');
  const name = ((await second.getAttribute('aria-label')) ?? '').slice(0, 2);
  await page.keyboard.press(name.slice(1));
  await page.keyboard.press('w');
  for (let events = 0; events < 40; events++) await page.keyboard.press('.');
  await expect.poll(async () => (await logOf(page, name)).join(' ')).toContain('x=101');
  expect((await logOf(page, 'n3')).join(' ')).toContain('1 x=100');

  await page.keyboard.press('h');
  const healedLog = async () => (await logOf(page, 'n3')).join(' ');
  for (let rounds = 0; rounds < 15 && !(await healedLog()).includes('x=101'); rounds++)
    for (let events = 0; events < 20; events++) await page.keyboard.press('.');
  await expect.poll(healedLog).toContain('x=101');
  // The entry of term 1 is gone. The client may already have retried its write in the new term.
  expect((await logOf(page, 'n3')).join(' ')).not.toContain('1 x=100');
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/follower, term [2-9], up/);
});

test('whoever asks in the log of a server why an entry is not committed sees the answer', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  for (const key of ['c', '3', '4', 'Enter', '3', 'w']) await page.keyboard.press(key);
  for (let events = 0; events < 12; events++) await page.keyboard.press('.');
  await page.keyboard.press('g');
  await page
    .locator('button[data-tip*="Why is it not committed?"]', { hasText: 'x=100' })
    .first()
    .click();
  await expect(page.getByRole('region', { name: 'Story' })).toContainText(
    /Why has n3 not committed x=100.*(cut|partition)/,
  );
});

test('the menu of a node makes way for what was done, and for whatever is pressed next', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  const menu = page.getByRole('toolbar', { name: 'Actions for n3' });
  await nodeOf(page, 'n3').click({ button: 'right' });
  await expect(menu).toBeVisible();
  await page.keyboard.press('w');
  await expect(menu).toBeHidden();
  await nodeOf(page, 'n3').click({ button: 'right' });
  await expect(menu).toBeVisible();
  await openDockTab(page, 'Statistics');
  await expect(menu).toBeHidden();
});

test('Space plays after a click on a tab, also when another key came between', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await openDockTab(page, 'Statistics');
  await page.keyboard.press('.');
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(
    page.getByRole('region', { name: 'Whole run' }).getByRole('tabpanel', { name: 'Statistics' }),
  ).toBeVisible();
});

test('what happened stands still under the pointer while the run plays', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await openDockTab(page, 'Events');
  const newest = page
    .getByRole('region', { name: 'Events', exact: true })
    .getByRole('listitem')
    .first();
  const before = await newest.textContent();
  await newest.hover();
  await page.keyboard.press('Space');
  await page.keyboard.press('+');
  await page.keyboard.press('+');
  const start = await shownSeconds(page);
  await expect.poll(() => shownSeconds(page)).toBeGreaterThan(start + 0.2);
  await expect(newest).toHaveText(before ?? '');
  await page.mouse.move(300, 300);
  await expect(newest).not.toHaveText(before ?? '');
});

test('scrub back and find the same picture', async ({ page }) => {
  await openLink(page, '#/raft/wrong-side?t=1.284&open=space-time');
  const before = await visibleState(page);
  const { fingerprint } = await shared(page);
  const moment = page.getByRole('slider', { name: 'Moment shown' });
  await moment.focus();
  await waitForFrames(page, 24);
  // Each key moves by a share of the timeline's window, so opposite keys cancel out.
  await page.keyboard.press('PageUp');
  await expect.poll(() => visibleState(page)).not.toEqual(before);
  // A key moves from the moment last drawn.
  await waitForFrames(page, 24);
  await page.keyboard.press('PageDown');
  await expect.poll(() => visibleState(page)).toEqual(before);
  expect((await shared(page)).fingerprint).toBe(fingerprint);
});

test('send the link to someone, who sees the same world at the same moment', {
  tag: '@gate',
}, async ({ page, browser, baseURL }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await page.keyboard.press('3');
  await page.keyboard.press('k');
  await nextMomentsUntil(page, stageOf(page).getByRole('button', { name: /leader, term 2, up/ }));
  await page.keyboard.press('2');
  await page.keyboard.press('i');
  for (let events = 0; events < 10; events++) await page.keyboard.press('.');
  const sent = await shared(page);
  expect(sent.hash.length).toBeLessThan(500);
  const before = { state: await visibleState(page), at: await shownSeconds(page) };

  const other = await browser.newContext(baseURL === undefined ? {} : { baseURL });
  const theirs = await other.newPage();
  await openLink(theirs, sent.hash);
  await expect.poll(() => visibleState(theirs)).toEqual(before.state);
  await expect.poll(() => shownSeconds(theirs)).toBe(before.at);
  await expect(theirs.getByRole('button', { name: 'Play' })).toBeVisible();
  const received = await shared(theirs);
  expect(received.fingerprint).toBe(sent.fingerprint);
  expect(received.fingerprint).toMatch(/^[0-9a-f]{16}$/);
  await other.close();
});

test('a key that can do nothing says why on the stage, also within a story', async ({ page }) => {
  await openLink(page, '#/raft/first-visit');
  await page.keyboard.press('x');
  await expect(page.getByText('Select a message first (M) to drop it.').first()).toBeInViewport();
});
