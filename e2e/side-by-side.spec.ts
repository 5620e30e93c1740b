import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { navigateTo, openLink, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const three = '#/compare/calm/raft,primary-backup,two-phase-commit?seeds=1..2';

/** A cluster of the comparison, by its name. */
const cluster = (page: Page, name: string): Locator =>
  page.getByRole('group', { name, exact: true });

const down = (where: Locator): Locator => where.getByRole('button', { name: /^n\d+, .*down/ });

const open = async (page: Page, hash: string): Promise<void> => {
  await page.goto(`./${hash}`);
  await expect(page.getByRole('button', { name: 'Play all' })).toBeVisible();
  await expect(stageOf(page).first()).toBeVisible();
};

test('one story on three protocols: kill by hand, share, open a cell, save', async ({ page }) => {
  await open(page, three);
  const clusters = ['Raft', 'Primary/backup', 'Two-phase commit'].map((name) =>
    cluster(page, name),
  );
  for (const each of clusters) await expect(down(each)).toHaveCount(0);

  await page.keyboard.press('End');
  for (const each of clusters) await expect(each).toContainText(/between servers, reply after/);
  await expect(
    page.getByRole('row', { name: /c1 writes/ }).getByText(/^(Saved|Committed)$/),
  ).toHaveCount(3);
  await page.getByRole('button', { name: 'Crash leader' }).click();
  for (const each of clusters) await expect(each).toContainText(/n\d, the \w+, crashes/);
  for (const each of clusters) await expect(down(each)).toHaveCount(1);

  // The link holds what was done by hand, and the moment.
  await page.getByRole('button', { name: 'Share' }).click();
  await expect.poll(() => page.url()).toContain('did=');
  await page.reload();
  for (const each of clusters) await expect(down(each)).toHaveCount(1);
  await page.keyboard.press('Home');
  for (const each of clusters) await expect(down(each)).toHaveCount(0);

  const table = page.getByRole('region', { name: 'Results table' });
  const cell = table.getByRole('button', {
    name: /^Messages per write, Raft: .*Open the median run/,
  });
  await expect(page.getByText(/^12 runs/)).toBeVisible({ timeout: 90_000 });
  await expect(cell).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'CSV' }).click();
  const file = await download;
  expect(file.suggestedFilename()).toMatch(/\.csv$/);
  expect(await readFile(await file.path(), 'utf8')).toMatch(
    /^\ufeff,Raft,Primary\/backup,Two-phase commit\r\nVariant,/,
  );

  await cell.click();
  await expect(page.getByRole('button', { name: /No faults: Raft/ })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Play all' })).toBeVisible();
  await expect(cell).toBeVisible();
});

test('from one cluster to several, with other settings, and on a phone one at a time', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await navigateTo(page, 'Library');
  await page.getByRole('link', { name: 'Comparisons' }).click();
  await page.getByRole('link', { name: 'Side by side', exact: true }).click();
  await expect(cluster(page, 'Raft')).toBeVisible();
  await page.getByRole('button', { name: 'Choose' }).click();
  const chooser = page.getByRole('dialog', { name: 'Compare' });
  await expect(chooser).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await chooser.getByRole('button', { name: 'Remove protocol 3' }).click();
  await chooser.getByRole('button', { name: 'Show side by side' }).click();
  await expect.poll(() => page.url()).toContain('#/compare/leader-dies/raft,primary-backup');
  await expect(stageOf(page)).toHaveCount(2);

  await page.setViewportSize({ width: 390, height: 664 });
  await expect(stageOf(page)).toHaveCount(1);
  await page.getByRole('tab', { name: 'Primary/backup' }).click();
  await expect(page.getByRole('group', { name: 'Asynchronous primary/backup' })).toBeVisible();
  // What stands furthest right and lowest scrolls the table, and not the page from under its head.
  await page.getByRole('region', { name: 'Results table' }).getByRole('button').last().focus();
  const beyond = await page.evaluate(() => {
    const { clientHeight, clientWidth, scrollHeight, scrollWidth } = document.documentElement;
    return [scrollWidth - clientWidth, scrollHeight - clientHeight];
  });
  expect(beyond).toEqual([0, 0]);
  expect(await seriousAxeViolations(page)).toEqual([]);
});
