import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { openLink, openSetup, toldOf, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1440, height: 900 } });

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });

const openInitialState = async (page: Page): Promise<void> => {
  await openSetup(page);
  await page.getByRole('button', { name: 'Edit initial state' }).click();
};

test.beforeEach(async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1');
  await openInitialState(page);
});

test('an error appears at its field, and typed text survives closing and reloading', async ({
  page,
}) => {
  await expect(field(page, 'currentTerm of n1')).toBeFocused();
  await field(page, 'log of n1').fill('1 1 2 x=7');
  await field(page, 'log of n2').fill('1 0');
  await page.getByRole('button', { name: 'Apply and restart' }).click();
  await expect(field(page, 'log of n2')).toBeFocused();
  await expect(field(page, 'log of n2')).toHaveAccessibleDescription(/^In log, "0" has the term 0/);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.reload();
  await waitForRun(page);
  await openInitialState(page);
  await expect(field(page, 'log of n1')).toHaveValue('1 1 2 x=7');
  await expect(field(page, 'log of n2')).toHaveValue('1 0');
});

test('an unreachable state is labelled, and its link restores it', async ({ page }) => {
  await field(page, 'log of n1').fill('1 4 2');
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('decrease from 4 to 2');
  await page.keyboard.press('Enter');
  await expect(toldOf(page, 'n1')).toHaveAccessibleName(/term 4/);
  await expect(page).toHaveURL(/\/s\/|[?&]e=/);
  await page.reload();
  await expect(page.getByRole('region', { name: 'Verdicts' })).toContainText(
    'Unreachable initial state',
  );
  await openInitialState(page);
  await expect(field(page, 'log of n1')).toHaveValue('1 4 2');
});
