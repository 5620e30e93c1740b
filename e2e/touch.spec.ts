import type { Page } from '@playwright/test';
import { openLink, openPaused, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

const toolOf = (page: Page, name: RegExp) =>
  page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name });

test('a phone user crashes, partitions, writes and heals by touch', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await toolOf(page, /^Crash leader/).tap();
  await expect(stageOf(page).getByRole('button', { name: /^n\d, down/ })).toHaveCount(1);
  await toolOf(page, /^Restart/).tap();
  await toolOf(page, /^Partition/).tap();
  await page.getByRole('menuitem', { name: /^Split off a minority/ }).tap();
  await expect(stageOf(page)).toContainText('2 of 5');
  await toolOf(page, /^Write/).tap();
  await page.getByRole('menuitem').first().tap();
  await expect(stageOf(page).getByRole('button', { name: /^client c1.*x=100/ })).toBeVisible();
  await toolOf(page, /^Heal/).tap();
  await expect(stageOf(page)).not.toContainText('2 of 5');
});

test('a phone user follows a story with Next and opens its figure by touch', async ({ page }) => {
  await openLink(page, '#/paxos/first-visit');
  const caption = page.getByRole('region', { name: 'Story' });
  await expect(caption).toContainText('Paxos');
  const first = await caption.textContent();
  await page.getByRole('button', { name: 'Next', exact: true }).tap();
  await expect(caption).not.toHaveText(first ?? '');
  await page.getByRole('tab', { name: 'Phases' }).tap();
  await expect(page.getByRole('region', { name: 'Figure' }).getByRole('img')).toBeInViewport({
    ratio: 1,
  });
});

test('a phone user reaches the field in one tap, and sees the cluster after sending', async ({
  page,
}) => {
  await openPaused(page, '#/raft/free-play?t=1');
  const field = page.getByRole('textbox', { name: 'Data to send' });
  await expect(toolOf(page, /^Heal/)).toBeInViewport({ ratio: 0.95 });
  await field.tap();
  await page.keyboard.type('tea\n');
  await expect(stageOf(page).getByRole('button', { name: /^client c1, put x=tea,/ })).toBeVisible();
  await expect(field).not.toBeFocused();
});
