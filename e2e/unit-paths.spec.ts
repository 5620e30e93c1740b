import type { Page } from '@playwright/test';
import { chapterIds } from '../src/course/chapters/library.ts';
import { axeViolationsInBothThemes } from './axe.ts';
import { choose } from './cluster.ts';
import { link } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const WINDOWS = { laptop: { width: 1366, height: 657 }, phone: { width: 390, height: 664 } };

const barOf = (page: Page) => page.locator('.TopBar-bar');

/** Presses Next item until the bar names another unit. Returns the positions on the way. */
const walkUnit = async (page: Page, number: number): Promise<readonly string[]> => {
  const next = link(page, /^(Next item|Finish)$/);
  const places = [];
  while (await link(page, `Back to Unit ${number}`).isVisible()) {
    places.push(String(await page.locator('.TopBar-back small').textContent()));
    await expect(next).toBeInViewport({ ratio: 0.99 });
    expect((await barOf(page).boundingBox())?.y).toBe(0);
    expect(await barOf(page).evaluate((bar) => bar.scrollWidth - bar.clientWidth)).toBe(0);
    const address = await next.getAttribute('href');
    await next.click();
    await expect(next).not.toHaveAttribute('href', address!);
    await waitUntilSettled(page);
  }
  return places;
};

for (const [device, viewport] of Object.entries(WINDOWS))
  test(`Next item leads through every unit on a ${device}`, async ({ page }) => {
    test.setTimeout(1_800_000);
    await page.setViewportSize(viewport);
    await page.goto('./#/course');
    await link(page, /^Start/).click();
    await link(page, 'Next item').waitFor();
    await waitUntilSettled(page);
    for (const index of chapterIds.keys())
      expect((await walkUnit(page, index + 1)).join(', '), chapterIds[index]).toMatch(
        /^(1 of ([56]), )+2 of \2, (3 of 6, )?(Exercise \d of \d, ){3,7}[45] of \2, \2 of \2$/,
      );
    await link(page, 'Finish').click();
    await expect(link(page, /^Final quiz/)).toBeFocused();
  });

test('a unit fits a laptop, and its bar leads to each step and out of the course', async ({
  page,
}) => {
  await page.setViewportSize(WINDOWS.laptop);
  await page.goto('./#/course?unit=quorums');
  for (const name of [/^Read the chapter.*Quorums/, /^Quiz: Quorums/, /^An atomic register/])
    await expect(link(page, name)).toBeInViewport({ ratio: 0.99 });
  await expect(link(page, /^Miss a write/)).toBeHidden();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await link(page, /^An atomic register/).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('An atomic register');
  for (const name of ['Challenge', 'Role play', 'Story']) {
    await link(page, name).click();
    await expect(link(page, name)).toHaveAttribute('aria-current', 'step');
  }
  await page.reload();
  await expect(link(page, 'Story')).toHaveAttribute('aria-current', 'step');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await choose(page, 'Menu', 'Leave the course');
  await expect(page.getByRole('navigation', { name: 'Main' })).toBeVisible();
});
