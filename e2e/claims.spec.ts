import { seriousAxeViolations } from './axe.ts';
import { openPaused, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { captionOf, nextUntil } from './phases.ts';

test('an election is shown with its quorum and the votes that filled it', async ({ page }) => {
  await openPaused(page, '#/raft');
  await page.getByRole('button', { name: /^Crash the leader/ }).click();
  await expect(captionOf(page)).toContainText('has crashed');
  await nextUntil(page, /wins term 2/);
  await expect(stageOf(page).locator('[data-quorum]')).toContainText([
    /^Elected n\d: 3 of the 3 needed/,
    /^Committed/,
  ]);
  await expect(
    stageOf(page).locator('[data-earlier="false"][data-complete="true"]'),
  ).toHaveAttribute('data-members', /^n\d n\d n\d$/);
  await expect(stageOf(page).locator('[data-in-both]').first()).toBeVisible();
  await expect(stageOf(page).locator('[data-proof]')).toHaveCount(2);
  await expect(stageOf(page).locator('[data-label]')).toHaveText(['vote granted']);
});

test('a conflict is marked where it starts, and the discarded write is struck out', async ({
  page,
}) => {
  await openPaused(page, '#/raft');
  await page.getByRole('button', { name: /^Write on both sides/ }).click();
  const figure = page.getByRole('region', { name: 'Figure' });
  await nextUntil(page, /conflict at index 2/);
  await expect(figure.getByText('first conflict', { exact: true })).toBeVisible();
  await nextUntil(page, /n3 and n4 discard x=1/);
  await expect(figure.locator('text[text-decoration="line-through"]')).toHaveText(['x=1', 'x=1']);
  expect(await seriousAxeViolations(page)).toEqual([]);
});
