/* A link shows its cluster before its screen: the captions, marks and side view. Nothing may move when they arrive, and no input may be lost. */
import { expect } from '@playwright/test';
import { openWithFirstFiles } from './first-files.ts';
import { test } from './host.ts';
import { waitUntilSettled } from './settled.ts';
import { slowDown } from './slow-down.ts';

const FREE_PLAY = '#/raft/free-play?t=1';
const PARTITION =
  '#/raft/s/2/tBZ7wxcxbkWpqQoFkDIHEkMmRriiCKUuBDkOScAYbD_BqhcSmDiDBFjrGhmZ4PQi1RM00NWogWxoZmxqbmaM0wUECgBEzgc60BBRHiQDy4bYWswYArcyILGaBoyIAFA8WFUDnQesdYCOAJaMRrUA?t=1.839762';

const LAPTOP = { width: 1366, height: 657 };
const PHONE = { width: 390, height: 664 };
const PHONE_ON_ITS_SIDE = { width: 844, height: 340 };
const ZOOMED = { width: 400, height: 320 };

/** Runs in the page, and lists each different placing of the servers and clients that a frame shows. */
const recordPictures = (): void => {
  const pictures = new Set<string>();
  const record = (): void => {
    const boxes = [
      ...document.querySelectorAll('#root :is(.NodeGlyph-plate, .ClientGlyph-card)'),
    ].map((each) =>
      Object.values(each.getBoundingClientRect().toJSON()).slice(0, 4).map(Math.round),
    );
    if (boxes.length > 0) pictures.add(boxes.join(' '));
    requestAnimationFrame(record);
  };
  record();
  Object.assign(globalThis, { pictures });
};

for (const [name, address, viewport] of [
  ['free play', FREE_PLAY, LAPTOP],
  ['free play on a phone', FREE_PLAY, PHONE],
  ['free play on a phone on its side', FREE_PLAY, PHONE_ON_ITS_SIDE],
  ['free play at high zoom', FREE_PLAY, ZOOMED],
  ['a partition', PARTITION, LAPTOP],
  ['a hash ring', '#/dynamo/free-play?t=1', LAPTOP],
  ['a story with questions', '#/zab/first-visit', LAPTOP],
  ['a story on a phone', '#/zab/first-visit', PHONE],
  ['an embed', `?embed${FREE_PLAY}`, LAPTOP],
  ['a presentation', `?present${FREE_PLAY}`, LAPTOP],
] as const)
  test(`the cluster of ${name} stays where it first appears`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await slowDown(page);
    await page.addInitScript(recordPictures);
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    await page.locator('[data-node="n2"]').waitFor({ timeout: 90_000 });
    await waitUntilSettled(page);
    expect(await page.evaluate('[...pictures]')).toHaveLength(1);
  });

test('a click and a key before the screen has arrived are kept', async ({ page }) => {
  await slowDown(page);
  const release = await openWithFirstFiles(page, FREE_PLAY);
  await expect(page.getByText('Loading…')).toBeVisible();
  const server = page.locator('[data-node="n2"]');
  await server.locator('.NodeGlyph-name').click();
  await page.keyboard.down('k');
  await page.keyboard.up('k');
  release();
  await waitUntilSettled(page);
  await expect(server).toHaveAttribute('data-status', 'down');
  await expect(page.locator('[data-status="down"][data-node]')).toHaveCount(1);
  await expect(page.getByRole('heading', { name: 'n2', exact: true })).toBeVisible();
});

test('a press that begins before the screen arrives and ends after it selects its server', async ({
  page,
}) => {
  const release = await openWithFirstFiles(page, FREE_PLAY);
  await page.locator('[data-node="n2"] .NodeGlyph-name').hover();
  await page.mouse.down();
  release();
  await expect(page.getByText('Loading…')).toBeHidden();
  await page.mouse.up();
  await expect(page.getByRole('heading', { name: 'n2', exact: true })).toBeVisible();
});
