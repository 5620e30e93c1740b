import type { Page } from '@playwright/test';
import { axeViolationsInBothThemes } from './axe.ts';
import { button, download, upload } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });
// Every change simulates dozens of runs.
test.slow();

const JUDGING = { timeout: 90_000 };

const expectStatus = (page: Page, text: string): Promise<void> =>
  expect(page.getByRole('region', { name: 'Task' })).toContainText(text, JUDGING);

const choose = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('menuitem', { name }).click();

test('a design fails on the stage, is repaired on the map, and counts as solved', {
  tag: '@gate',
}, async ({ page }) => {
  await page.goto('./');
  await page.getByRole('link', { name: /^Design a system/ }).click();
  await expectStatus(page, 'meets 2 of 3');
  await expect(page.getByRole('button', { name: /^Watch it fail: / })).toHaveAccessibleDescription(
    /^Not met\. .* destroyed/,
  );
  await button(page, 'Watch it fail').click();
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('is destroyed');
  await expect(page.locator('[data-node="n2"]')).toBeVisible();
  await button(page, 'Back to my design').click();

  await button(page, 'Add a server in Tokyo').click();
  await page
    .getByRole('button', { name: /^n\d in Tokyo/ })
    .dragTo(page.getByRole('group', { name: 'Virginia' }));
  await expect(page.getByRole('button', { name: /^n\d in Virginia/ })).toHaveCount(3);
  await expectStatus(page, 'meets all 3');
  await expect(page.getByRole('region', { name: 'Solution' })).toContainText('evidence, not proof');

  // The new design must not be drawn with the old ticks, even for one frame.
  const ticks = await button(page, 'Undo').evaluate(async (undo: HTMLElement) => {
    undo.click();
    await Promise.resolve();
    return document.querySelectorAll('[data-status="met"]').length;
  });
  expect(ticks).toBe(0);
  await page.reload();
  await expect(page.getByRole('button', { name: /^n\d in Tokyo/ })).toBeVisible();
  await page.goto('./#/design');
  await expect(page.getByRole('link', { name: /^Blog/ })).toContainText('Solved');
});

test('an impossible problem is solved by keyboard on a phone', async ({ page }) => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).press('Enter');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/design/ledger');
  await expectStatus(page, 'meets 1 of 2');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await press(/^n2 in Dublin/);
  await page.getByRole('menuitem', { name: /^Move to Pune/ }).press('Enter');
  await expect(page.getByRole('button', { name: /^n2 in Pune/ })).toBeFocused();
  await page.getByRole('tab', { name: 'Design' }).press('ArrowRight');
  await press('This cannot be done');
  for (const box of await page.getByRole('checkbox').all()) await box.press('Space');
  await press('These conflict');
  await expect(page.getByRole('region', { name: 'Conflict' })).toContainText('74 ms');
  await press(/^Drop No saved write/);
  await expectStatus(page, 'meets the remaining requirement');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
});

test('a lecturer’s own problem is a link, and an assignment that is marked', async ({ page }) => {
  await page.goto('./#/design/blog');
  await button(page, 'Add a server in Virginia').click();
  await button(page, 'Edit problem').click();
  await page.getByRole('textbox', { name: 'Title' }).fill('<i>Tickets</i>');
  const limit = page.getByRole('textbox', { name: 'Limit in ms' });
  await limit.fill('0');
  await expect(page.getByRole('alert')).toContainText('from 1 to 10000 ms');
  await limit.fill('25');
  await button(page, 'Finish editing').click();
  await page.reload();
  await expect(page.getByRole('list', { name: 'Requirements' })).toContainText('at most 25 ms');
  await expect(page.getByRole('region', { name: 'Task' })).toContainText('<i>Tickets</i>');
  await expect(button(page, '3 servers')).toBeVisible();
  const link = page.url();

  await button(page, 'Share').click();
  await button(page, 'Add to').click();
  await choose(page, 'New assignment');
  await expect(page).toHaveURL(/#\/course\/edit/);
  await expect(page.getByRole('main')).toContainText('Design problem');

  await page.goto(await page.getByLabel('Link for students').inputValue());
  await page.getByRole('link', { name: /^Start/ }).click();
  await expect(button(page, '2 servers')).toBeVisible();
  await expect(button(page, 'Edit problem')).toHaveCount(0);
  await button(page, 'Add a server in Virginia').click();
  await expectStatus(page, 'meets all 3');
  await button(page, 'Continue').click();
  await expect(page.getByText('1 of 1 done')).toBeVisible(JUDGING);
  await page.getByLabel('Your name').fill('Student');
  const file = await download(page, () => button(page, 'Download file to hand in').click());
  await page.goto('./#/course/mark');
  await upload(page, 'Choose files', file);
  await button(page, /Tickets/).click();
  await expect(page.getByRole('row', { name: 'Student 1 1' })).toBeVisible(JUDGING);

  await page.goto(link.slice(0, -10));
  await expect(page.getByRole('main')).toContainText('The design in this link is');
});
