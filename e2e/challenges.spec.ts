import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { activate, button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const chooseOnStage = async (page: Page, node: string, move: string): Promise<void> => {
  await page.locator(`[data-node="${node}"] [role="button"]`).first().press('Enter');
  await button(page, move).click();
};

test('a challenge is won on a phone’s stage', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#/challenge/stale-read');
  for (const [node, move] of [
    ['n1', 'Isolate n1'],
    ['n2', 'c1 → n2: put x=2'],
    ['c2', 'c2 → n1: get x'],
  ] as const) {
    await chooseOnStage(page, node, move);
    await button(page, 'Wait 1 s').click();
  }
  await expect(page.getByRole('heading', { name: 'Solved in 3 moves' })).toBeInViewport();
  await expect(page.locator('[data-harm]')).toContainText(/Stale\s*read/);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await button(page, 'Menu').click();
  await page.getByRole('menuitem', { name: 'Challenges' }).click();
  await expect(page.getByText('Solved', { exact: true })).toHaveCount(1);
});

test('Play stops at the goal, and counts as one free wait', async ({ page }) => {
  await page.goto('./#/challenge/split-decision');
  for (let count = 0; count < 3; count++) await button(page, 'Next').click();
  await chooseOnStage(page, 'n3', 'Isolate n3');
  await button(page, 'Play').click();
  await expect(page.getByRole('heading', { name: 'Solved in 1 move' })).toBeVisible({
    timeout: 90_000,
  });
  await expect(button(page, /^wait /)).toHaveCount(1);
});

test('a challenge is lost, undone, won, replayed and shared by keyboard', async ({ page }) => {
  await page.goto('./#/challenge/lost-write');
  await activate(button(page, 'Run to end'));
  await expect(page.getByRole('heading', { name: 'Goal not reached' })).toBeFocused();
  await expect(page.getByRole('list', { name: 'Requirements' })).toContainText('gets 1 from n1');
  await page.keyboard.press('Control+z');
  await expect(page.getByRole('heading', { name: 'Goal not reached' })).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await page.locator('[data-node="n1"] [role="button"]').first().press('Enter');
  const menu = page.getByRole('toolbar', { name: 'Actions for n1' });
  await expect(menu.getByRole('button')).toHaveText(['Crash n1']);
  expect(await seriousAxeViolations(page)).toEqual([]);
  for (const name of ['Crash n1', 'Run to end', 'Replay with protection'])
    await activate(button(page, name));
  await expect(
    page.getByRole('heading', { name: 'The protection stops your attack' }),
  ).toBeVisible();
  await activate(button(page, 'Back to your solution'));
  await expect(page.getByRole('heading', { name: 'Solved in 1 move' })).toBeFocused();
  await activate(button(page, 'Share'));
  await expect(page.getByLabel('Link from the start')).not.toHaveValue(/moves=/);
  await page.getByRole('radio', { name: 'At this moment' }).check();
  await expect(page.getByLabel('Link to this moment')).toHaveValue(page.url());
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Solved in 1 move' })).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem('quorate.results'))).toBeNull();
  await activate(button(page, 'Present'));
  await expect(button(page, 'Share')).toBeHidden();
  await expect(page.getByRole('heading', { name: 'Solved in 1 move' })).toBeVisible();
});

test('a win from a menu gives the focus to its result', async ({ page }) => {
  await page.goto('./#/challenge/effect-before-cause');
  for (const [tool, move] of [
    [/^Deliver/, /^Deliver n1 → n2/],
    [/^c2: broadcast/, /^c2 → n2/],
    [/^Deliver/, /^Deliver n2 → n3/],
  ] as const) {
    await activate(button(page, tool));
    await page.getByRole('menuitem', { name: move }).press('Enter');
  }
  await expect(page.getByRole('heading', { name: 'Solved in 3 moves' })).toBeFocused();
});

test('a near miss is explained on a phone, without the idle client', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#/challenge/sloppy-quorum');
  await expect(page.locator('[data-node^="c"]')).toHaveCount(2);
  for (const [tool, move] of [
    [/^Partition/, 'Isolate n1 and n5'],
    [/^c1: put/, 'c1 → n1: put x=1'],
    [/^c2: get/, 'c2 → n2: get x'],
  ] as const) {
    await button(page, tool).click();
    await page.getByRole('menuitem', { name: move }).click();
  }
  await button(page, 'Run to end').click();
  await expect(page.getByRole('tabpanel')).toContainText(
    /began \d+ ms before c1’s write x=1 was acknowledged/,
  );
  expect(await seriousAxeViolations(page)).toEqual([]);
});
