import { seriousAxeViolations } from './axe.ts';
import { openLink, shownSeconds, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('where a link cannot be opened, keys that need a run leave the page to itself', async ({
  page,
}) => {
  await page.goto('./#/raft/no-such-scenario');
  const main = page.getByRole('main');
  await expect(
    main.getByRole('link', { name: /A leader in the minority partition/ }),
  ).toBeVisible();
  for (const key of ['p', 'k', 'w', 'ArrowRight', 'g', 'PageDown']) await page.keyboard.press(key);
  await expect(main.locator('p').first()).not.toBeInViewport();
  await main.getByRole('link', { name: /^Leader election Five/ }).click();
  await expect(stageOf(page)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Present' })).toBeVisible();
});

test('Back leaves the run, and Forward returns to it with its Undo', async ({ page }) => {
  await page.goto('./#/help');
  await openLink(page, '#/raft/playground?t=1.5');
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  const first = stageOf(page).getByRole('button', { name: /^n1, / });
  await expect(first).toHaveAccessibleName(/down/);
  await page.goBack();
  await expect(stageOf(page)).toBeHidden();
  await page.goForward();
  await expect(first).toHaveAccessibleName(/down/);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(first).toHaveAccessibleName(/follower, term 1, up/);
});

test('playing does not fill the history', async ({ page }) => {
  await openLink(page, '');
  const before = await page.evaluate(() => history.length);
  const startSeconds = await shownSeconds(page);
  await expect.poll(() => shownSeconds(page)).toBeGreaterThan(startSeconds + 0.1);
  expect(await page.evaluate(() => history.length)).toBe(before);
});

test('the page for a broken link leads to the introduction of any protocol', async ({ page }) => {
  await page.goto('./#/zabb/playground');
  const link = page.getByRole('list', { name: 'Protocols' }).getByRole('link', { name: /^Zab/ });
  await expect(link).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await link.click();
  await expect(stageOf(page)).toBeVisible();
  await expect(page).toHaveURL(/#\/zab\/first-visit/);
});
