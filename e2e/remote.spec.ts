import type { Locator, Page } from '@playwright/test';
import { comparisonHash, replicationComparison } from '../src/compare/table/address.ts';
import { replicationTour } from '../src/compare/table/replication.ts';
import { seriousAxeViolations } from './axe.ts';
import { openLink, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1024, height: 768 } });

const button = (scope: Page | Locator, name: string | RegExp) =>
  scope.getByRole('button', { name, exact: true });

const expectBlanking = async (page: Page, blank: string, restore: string): Promise<void> => {
  const coverColour = () =>
    page.evaluate(() => getComputedStyle(document.elementFromPoint(512, 384)!).backgroundColor);
  await page.keyboard.press(blank);
  await expect.poll(coverColour).toBe('rgb(0, 0, 0)');
  await page.keyboard.press(restore);
  await expect.poll(coverColour).not.toBe('rgb(0, 0, 0)');
};

/** Presses Page Down at every step of a comparison, including the last. */
const stepThrough = async (scope: Locator): Promise<void> => {
  const position = scope.locator('small', { hasText: /^\d+ of \d+$/ });
  await expect(position).toHaveText(/^1 of/);
  const count = Number((await position.textContent())!.split(' ').at(-1));
  for (let step = 1; step <= count; step++) {
    await expect(position).toHaveText(`${step} of ${count}`);
    await scope.page().keyboard.press('PageDown');
  }
};

test('a lecture needs only a remote and the toolbar', async ({ page }) => {
  test.slow();
  const caption = page.getByRole('region', { name: 'Story' });
  const tools = page.getByRole('toolbar', { name: 'Tools' });

  await test.step('a story, which survives a reload', async () => {
    await openLink(page, '#/two-phase-commit/first-visit');
    const { width } = (await stageOf(page).boundingBox())!;
    await button(page, 'Present').click();
    await expect(button(page, 'Full screen')).toBeVisible();
    expect((await stageOf(page).boundingBox())!.width).toBeGreaterThanOrEqual(width);
    await page.getByRole('tab', { name: 'States' }).click();
    await page.reload();
    await expect(page.getByRole('tab', { name: 'States', selected: true })).toBeVisible();
    await expectBlanking(page, '.', 'PageDown');
    await page.keyboard.press('PageDown');
    await expect(caption).toContainText(/2 of \d/);
    await page.keyboard.press('PageUp');
    await expect(caption).toContainText(/1 of \d/);
  });

  await test.step('a crash after the votes', async () => {
    await openLink(page, '?present#/two-phase-commit/free-play?t=1');
    await button(tools, /^Transaction/).click();
    await expect(caption).toContainText(/c1/);
    for (const text of [/PREPARE|can commit/, /votes? Yes|Yes vote/i]) {
      await page.keyboard.press('PageDown');
      await expect(caption).toContainText(text);
    }
    await button(tools, /^Crash/).click();
    await expect(caption).toContainText('crashes');
    await button(caption, 'Result').click();
  });

  await test.step('Why? and its pair', async () => {
    await button(page.getByRole('region', { name: 'Verdicts' }), 'Why?').click();
    const finding = button(page, /^Play without it/).first();
    await expect(finding).toBeVisible({ timeout: 90_000 });
    await page.keyboard.press('PageDown');
    const pair = page.getByRole('dialog', { name: 'Play without it' });
    await expect(pair.locator('[data-differs]').first()).toHaveCSS('font-size', '24px');
    await expectBlanking(page, '.', 'Escape');
    await stepThrough(pair);
    await expect(finding).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  await test.step('the four scenes of replication', async () => {
    // One seed keeps the tables cheap.
    await page.goto(`./?present${comparisonHash(replicationComparison())}&seeds=1..1`);
    const heading = page.getByRole('heading', { level: 1 });
    const { scenes } = replicationTour;
    for (const { takeaway, title } of scenes) {
      await expect(heading).toContainText(title);
      await stepThrough(page.getByRole('region', { name: 'Clusters' }));
      await expect(heading).toContainText(takeaway);
      await page.keyboard.press('PageDown');
    }
    await expect(page.getByRole('rowheader', { name: /lost/i })).toBeVisible({ timeout: 90_000 });
    expect(await seriousAxeViolations(page)).toEqual([]);
    await expectBlanking(page, 'b', 'b');
    for (const key of ['PageUp', 'Home', 'PageUp']) await page.keyboard.press(key);
    await expect(heading).toContainText(scenes[2].takeaway);
    await page.keyboard.press('Escape');
    await expect(button(page, 'Present')).toBeVisible();
  });
});
