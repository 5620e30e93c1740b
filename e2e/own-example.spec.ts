import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from './axe.ts';
import { openLink } from './cluster.ts';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { captionOf } from './phases.ts';

const MAX_TABS = 80;

const tabToAndPress = async (control: Locator): Promise<void> => {
  const { keyboard } = control.page();
  for (let count = 0; count < MAX_TABS; count++) {
    if (await control.evaluate((element) => element === document.activeElement)) break;
    await keyboard.press('Tab');
  }
  await expect(control).toBeFocused();
  await keyboard.press('Enter');
};

const toolOf = (page: Page, name: RegExp): Locator =>
  page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name }).first();

const expectAccessible = async (shown: Locator): Promise<void> => {
  const page = shown.page();
  await expect(shown).toBeEnabled({ timeout: 60_000 });
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await expect(shown).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(
    page.viewportSize().width,
  );
};

for (const [name, viewport, isMobile, press] of [
  ['by keyboard', { width: 1366, height: 657 }, false, tabToAndPress],
  ['on a phone', { width: 390, height: 664 }, true, (control: Locator) => control.tap()],
] as const)
  test.describe(name, () => {
    test.use({
      viewport,
      isMobile,
      hasTouch: isMobile,
      contextOptions: { reducedMotion: 'reduce' },
    });

    test('an example is corrected, drawn, made into slides and captioned', async ({ page }) => {
      test.slow();
      await openLink(page, '#/two-phase-commit/free-play?t=1');
      for (const result of [/b=1.* is committed/, /b=2.* is committed/]) {
        await toolOf(page, /^Transaction/).click();
        await page.keyboard.press('End');
        await expect(captionOf(page)).toContainText(result);
      }
      await expect(async () => {
        await button(page, 'Back').click();
        await expect(captionOf(page)).toContainText(/b=1.* is committed/, { timeout: 1_000 });
      }).toPass({ intervals: [0], timeout: 40_000 });
      await toolOf(page, /^Crash/).click();
      const repeat = button(page, 'Repeat my later actions');
      await expectAccessible(repeat);
      await press(repeat);
      await expect(repeat).toBeHidden();

      await press(button(page, 'Share'));
      const preview = page.getByRole('button', { name: 'Diagram', exact: true });
      await expectAccessible(preview);
      await press(preview);
      await expectAccessible(page.getByRole('dialog', { name: 'Message diagram' }));
      await page.keyboard.press('Escape');

      await press(button(page, 'Slides'));
      await expectAccessible(button(page, 'Save as PNG files'));
      const slide = await page.locator('#printed > section').first().boundingBox();
      expect(slide.x + slide.width).toBeLessThan(viewport.width);
      await page.keyboard.press('Escape');

      await press(button(page, 'Share'));
      await press(button(page, 'Edit captions'));
      await expectAccessible(button(page, 'Drop this stop'));
    });
  });
