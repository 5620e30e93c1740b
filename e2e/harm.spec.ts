import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { packText } from '../src/scenario/links/pack-text.ts';
import { choose, goToLink, openLink } from './cluster.ts';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const calloutOf = (page: Page) => page.locator('[data-harm]');
const descriptionOf = (page: Page) => page.locator('[data-stage-description]');

test('a stale read is marked, described, and saved with the picture', { tag: '@gate' }, async ({
  page,
}) => {
  await openLink(page, '#/primary-backup/stale-read?t=0.92');
  await expect(calloutOf(page)).toHaveAttribute('data-mild');
  await expect(page.locator('[data-frame="card"]')).toHaveCount(2);
  await expect(descriptionOf(page)).toContainText(/^At 0.920 s: Stale read/);
  await button(page, 'Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    choose(page, 'Picture', 'Cluster as SVG'),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/<text[^>]*>Stale read/);
});

test('a violation is neither marked nor described at a question', { tag: '@gate' }, async ({
  page,
}) => {
  await openLink(page, '#/total-order-multicast/no-waiting?t=0.03');
  await expect(calloutOf(page)).toBeVisible();
  await expect(descriptionOf(page)).toContainText(/^At 0.010 s/);
  await goToLink(page, '#/total-order-multicast/no-waiting?t=0.015');
  await expect(page.getByText('What is the final balance at n2?').first()).toBeVisible();
  await expect(page.locator('[data-harm], [data-frame]')).toHaveCount(0);
  await expect(descriptionOf(page)).not.toContainText('At 0.010 s');
});

test('a handout marks a violation of the clients’ history', async ({ page }) => {
  await page.goto(`./#/course/read/1/${packText('# Course: Reads\n- primary-backup/stale-read')}`);
  await expect(calloutOf(page).first()).toContainText('Stale read');
});
