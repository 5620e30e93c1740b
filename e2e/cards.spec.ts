import { seriousAxeViolations } from './axe.ts';
import { choose, nodeOf, openLink, openPaused } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('two clicks write on both sides, and only one client is told that it is saved', {
  tag: '@gate',
}, async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1');
  await choose(page, 'Partition', /^Isolate the leader/);
  await page.getByRole('button', { name: /^Result/ }).click();
  await page.getByRole('textbox', { name: 'Data to send' }).fill('cocoa');
  for (const client of ['c1', 'c2'])
    await nodeOf(page, client).locator('[data-tool~="write"]').click();
  await expect(nodeOf(page, 'c1')).toContainText('cocoa');
  await page.getByRole('button', { name: /^Result/ }).click();
  await expect(page.locator('[data-node] [data-reply="done"]')).toContainText('saved');
  await expect(page.locator('[data-node] [data-reply]:not([data-reply="done"])')).toContainText(
    /saving…|gave up/,
  );
});

test('a stale read is tagged outside its card, and spoken', async ({ page }) => {
  await openLink(page, '#/session-guarantees/new-password?t=0.2');
  await expect(nodeOf(page, 'c1').locator('[data-reply]')).toHaveText(
    /^pwold(read, )?was new · \d+ ms$/,
  );
  await expect(nodeOf(page, 'c1').locator('[data-tag]')).toHaveText('stale');
  await expect(page.locator('[data-stage-description]')).toContainText(
    'c1 shows pw: old, read, was new. This is stale.',
  );
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a card that is too small for Write and Read writes with its pencil, and has both in its menu', async ({
  page,
}) => {
  await openPaused(page, '#/raft/first-visit?t=1.5');
  const opener = nodeOf(page, 'c1').locator('[data-tool~="corner"]');
  await expect(opener).toBeHidden();
  await page.setViewportSize({ width: 390, height: 664 });
  await opener.click();
  await expect(page.getByRole('button', { name: /^client c1, put x=10,/ })).toBeVisible();
  await expect(nodeOf(page, 'c1').locator('[data-reply]')).toBeVisible();
  await nodeOf(page, 'c1').click({ position: { x: 16, y: 24 } });
  const menu = page.getByRole('toolbar', { name: 'Actions for c1' });
  await expect(menu.getByRole('button', { name: /^Read/ })).toBeVisible();
  await expect(menu.getByRole('button', { name: /^Write/ })).toBeVisible();
});
