import { seriousAxeViolations } from './axe.ts';
import { nodeOf, openLink, openPaused } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';
import { speechOf } from './speech.ts';

const VIEW = { name: 'What the client waited for' };

test('a card’s time loads the request’s diagram, which a link keeps', async ({ page }) => {
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => {
    if (response.url().endsWith('.js')) scripts.push(response.text().catch(() => ''));
  });
  const hasDiagram = async () =>
    (await Promise.all(scripts)).some((code) => code.includes('The time axis is folded'));
  await openPaused(page, '#/raft/free-play?t=1');
  await nodeOf(page, 'c1').locator('[data-tool~="write"]').click();
  await page.getByRole('button', { name: /^Result/ }).click();
  const status = nodeOf(page, 'c1').locator('[data-tool~="wait"]');
  await expect(status).toHaveText(/^saved in \d+ ms$/);
  const time = await status.locator('tspan').textContent();
  const rowTime = page.getByRole('button', { name: `${time}: show the wait for x=1` });
  await expect(rowTime).toBeVisible();
  expect(await hasDiagram()).toBe(false);

  await status.click();
  const view = page.getByRole('region', VIEW);
  await expect(view.getByRole('img', { name: `c1 waited ${time}` })).toContainText('3 of 5');
  expect(await hasDiagram()).toBe(true);
  await expect(speechOf(page)).toContainText(new RegExp(`c1 waited ${time} .* among the servers`));
  await expect(page.locator('[data-waited][data-critical="true"]')).toHaveCount(2);
  expect(await seriousAxeViolations(page)).toEqual([]);

  await view.getByRole('button', { name: 'By step' }).press('Enter');
  await expect(page.getByRole('tab', { name: 'Messages' })).toBeFocused();
  await expect(page.locator('[data-waited]')).toHaveCount(0);
  await rowTime.press('Enter');
  await expect(page).toHaveURL(/tab=wait:c1-1/);
  await page.setViewportSize({ width: 390, height: 664 });
  await page.reload();
  await view.getByRole('button', { name: 'As text' }).click();
  await expect(view.getByRole('list')).toContainText('has a quorum (3 of 5)');
});

test('an open question hides every time', async ({ page }) => {
  await openLink(page, '#/session-guarantees/new-password?t=0.14&tab=wait:c1-1');
  await expect(page.getByRole('region', VIEW)).toContainText('hidden while the question is open');
  await expect(nodeOf(page, 'c1').locator('[data-reply]')).toBeVisible();
  await expect(page.locator('[data-tool~="wait"], [data-waited]')).toHaveCount(0);
});

test('a pair’s diagrams take the focus even if they load late, and give it back', async ({
  page,
}) => {
  await page.goto('./#/pair/who-answers?t=4.2');
  const row = page.getByRole('button', { name: /^c2 writes cocoa/ });
  await row.focus();
  await waitUntilSettled(page);
  let release: () => void;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/*.js', (route) => released.then(() => route.continue()));
  await page.keyboard.press('Enter');
  await page.waitForFunction(() =>
    document.activeElement.matches('[data-main-action], [data-waits]'),
  );
  release();
  await expect(page.getByRole('region', VIEW)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(row).toBeFocused();
});
