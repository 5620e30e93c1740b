import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { openPaused, openSetup } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf } from './phases.ts';
import { waitUntilSettled } from './settled.ts';

const FORMATS = ['Picture', 'Diagram', 'Slides', 'Embed', 'QR code', 'HTML'];

/** Opens Share by keyboard, checks its order, and closes it again. */
const checkShare = async (page: Page): Promise<void> => {
  const opener = page.getByRole('button', { name: 'Share', exact: true }).last();
  await waitUntilSettled(page);
  await opener.press('Enter');
  const share = page.getByRole('dialog', { name: /^Share this/ });
  const link = share.locator('input, button, a').first();
  await expect(link).toHaveValue(/^http.*#\//);
  await expect(link).toBeFocused();
  await page.keyboard.press('Tab');
  const copy = share.getByRole('button', { name: 'Copy' });
  await expect(copy).toBeFocused();
  const formats = share.getByRole('group', { name: 'Formats' });
  await expect(formats.getByRole('button')).toHaveText(FORMATS);
  expect((await copy.boundingBox()).y).toBeLessThan((await formats.boundingBox()).y);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await link.press('Escape');
  await expect(share).toBeHidden();
  await expect(opener).toBeFocused();
};

for (const hash of [
  '#/raft/first-visit?t=0.1',
  '#/pair/who-blocks',
  '#/compare/calm/raft,primary-backup?seeds=1..1',
  '#/sweep/raft-loss',
  '#/design/orders',
  '#/labs/unique-ids',
  '#/challenge/lost-write',
  '#/chapter/raft',
  '#/exercise/two-generals',
])
  test(`Share begins with the link and Copy at ${hash}`, async ({ page }) => {
    await page.goto(`./${hash}`);
    await checkShare(page);
  });

test('Share begins with the link and Copy for two runs', async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1.5');
  await buttonOf(page, /^Write x=1/).click();
  await openSetup(page);
  await buttonOf(page, /^3$/).click();
  await buttonOf(page, 'Play both').click();
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Share' })).toBeVisible();
  await checkShare(page);
});

test('Tab leaves Share at either end, and returns to its button', async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1.5');
  const opener = page.getByRole('button', { name: 'Share', exact: true });
  const share = page.getByRole('dialog', { name: 'Share this run' });
  const link = share.getByLabel(/^Link /);
  for (const [control, key] of [
    [share.getByRole('button', { name: 'Other options' }), 'Tab'],
    [link, 'Shift+Tab'],
  ] as const) {
    await opener.press('Enter');
    await expect(link).toBeFocused();
    await control.press(key);
    await expect(share).toBeHidden();
    await expect(opener).toBeFocused();
  }
});
