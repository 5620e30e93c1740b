import { seriousAxeViolations } from './axe.ts';
import { choose, nodeOf, openLink, openPaused } from './cluster.ts';
import { expect, test } from './fixtures.ts';

for (const [width, height, flags] of [
  [1024, 768, '?present'],
  [390, 664, ''],
] as const)
  test(`States shows who is blocked at width ${width}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, `${flags}#/two-phase-commit/coordinator-dies?t=0.5`);
    await page.getByRole('tab', { name: 'States', exact: true }).click();
    await expect(page.locator('[data-token=n2]')).toHaveAttribute('data-in', 'prepared.blocked');
    await expect(page.getByRole('group', { name: /^State chart/ })).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('list', { name: 'Servers by state' })).toContainText('blocked: n2');
  });

test('a chart follows a crash, is copied as XState and leads to the algorithm', async ({
  context,
  page,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openPaused(page, '#/raft/free-play?t=1');
  await page.getByRole('tab', { name: 'States', exact: true }).click();
  await nodeOf(page, 'n3').click({ button: 'right' });
  await page.getByLabel('Actions for n3').getByRole('button', { name: 'Crash' }).click();
  await expect(page.locator('[data-token=n3]')).toHaveAttribute('data-status', 'down');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await choose(page, 'Chart options', 'Copy as XState');
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/placeholders.*initial: "follower".*requestVoteResponse/s);
  await page.getByRole('button', { name: /^candidate → leader/ }).press('Enter');
  await expect(page.locator('[data-chosen]')).toBeVisible();
});

test('the running machine shows a selected server’s last step, and an observer says that it only observes', async ({
  page,
}) => {
  await openLink(page, '#/raft/free-play?t=1&tab=states');
  await page.locator('[data-in=follower]').first().click();
  const step = page.getByRole('group', { name: /^Last step of n/ });
  await expect(step).toContainText(/appendEntries from n.*Guard.*Actions/);
  await step.getByRole('button', { name: 'Show pseudocode' }).press('Enter');
  await expect(page.locator('[data-chosen]')).toBeVisible();
  await page.getByRole('tab', { name: 'States', exact: true }).click();
  await page
    .getByRole('region', { name: 'States' })
    .getByRole('button', { name: 'Server', exact: true })
    .click();
  await page.getByRole('menuitem', { name: 'Log entry' }).click();
  await expect(page.getByText('This chart only observes')).toBeVisible();
});

test('a chart that is too tall scrolls to the selected server', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openLink(page, '#/paxos/one-proposer?t=0.14&tab=states&chart=1');
  for (const [id, state] of [
    ['n2', 'undecided.listening'],
    ['n6', 'decided'],
  ] as const) {
    await page.keyboard.press(id.slice(1));
    await expect(page.getByRole('group', { name: `Last step of ${id}` })).toBeVisible();
    await expect(page.locator(`[data-token=${id}][data-in="${state}"]`)).toBeInViewport({
      ratio: 0.99,
    });
  }
});
