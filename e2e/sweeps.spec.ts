import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

/** The text of what a button saves, and its name. */
const saved = async (page: Page, button: string) => {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: button, exact: true }).click();
  const file = await download;
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
};

test('a sweep: open one, run it, open the run of a dot, come back, save', async ({ page }) => {
  await page.goto('./#/compare/calm/raft?seeds=1..1');
  await page.getByRole('link', { name: /^Sweeps/ }).click();
  await page.getByText(/^\d+ more sweeps$/).click();
  await page
    .getByRole('list', { name: 'Raft' })
    .getByRole('link', { name: 'Wide-area elections' })
    .click();
  await expect(page.getByRole('heading', { name: 'Wide-area elections' })).toBeVisible();
  await page.getByText('Change the settings').click();
  await page.getByRole('textbox', { name: 'Trials per setting' }).fill('20');
  const whole = page.getByText('40 trials', { exact: true });
  await expect(whole).toBeVisible({ timeout: 90_000 });
  expect(await seriousAxeViolations(page)).toEqual([]);

  // The last dot is the greatest of two crashed servers.
  const picture = page.getByRole('img', { name: /^Time to the first leader by crashed servers/ });
  await picture.locator('.trials > *').last().hover({ force: true });
  await page.mouse.down();
  await page.mouse.up();
  await expect(page.getByRole('button', { name: /Across a continent/ })).toBeVisible();
  await page.goBack();
  await expect(whole).toBeVisible();

  const table = await saved(page, 'CSV');
  expect(table.name).toBe('wide-area-elections.csv');
  expect(table.text.split('\r\n')).toHaveLength(42);
  expect(table.text).toMatch(/^\ufeffCrashed servers,seed,first-leader,first-epoch\r\none,1,/);
  const drawn = await saved(page, 'SVG');
  expect(drawn.text).toMatch(/^<svg .*Wide-area elections/);
  expect(drawn.text).not.toContain('var(');
});

test('a sweep is changed in place, told what is wrong, and held by its link', async ({ page }) => {
  await page.goto('./#/sweep/raft-loss');
  await page.getByText('Change the settings').click();
  const values = page.getByRole('textbox', { name: 'Values: Loss' });
  await values.fill('0 %, much');
  await values.press('Enter');
  await expect(
    page.getByRole('alert').filter({ hasText: '"much" is not a valid value' }),
  ).toBeVisible();
  await values.fill('0, 25');
  await values.press('Enter');
  await expect(page.getByRole('rowheader', { name: '25 %' })).toBeVisible();
  await page.reload();
  await page.getByText('Change the settings').click();
  await expect(values).toHaveValue('0 %, 25 %');

  await page.getByRole('button', { name: 'File' }).click();
  const text = page.getByRole('textbox', { name: 'The sweep as text' });
  await text.fill((await text.inputValue()).replace('"trials": 300', '"trials": 0'));
  await expect(page.getByText('trials must be a whole number from 1 to 100000.')).toBeVisible();
  await text.fill((await text.inputValue()).replace('"trials": 0', '"trials": 10'));
  await page.getByRole('button', { name: 'Run this' }).click();
  await expect(page.getByText('20 trials', { exact: true })).toBeVisible({ timeout: 90_000 });

  await page.setViewportSize({ width: 390, height: 664 });
  await page.getByRole('combobox', { name: 'Sweep' }).selectOption('Split vote probability');
  await expect(page.getByRole('heading', { name: 'Split vote probability' })).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
});
