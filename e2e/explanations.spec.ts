import type { Locator, Page } from '@playwright/test';
import { choose, nodeOf, openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const tipOf = (page: Page): Locator => page.locator('[data-tooltip]');

/** Many marks let clicks through, so Playwright would refuse to point at them. */
const expectTip = (mark: Locator, text: RegExp): Promise<void> =>
  expect(async () => {
    await mark.page().mouse.move(0, 0);
    await mark.first().hover({ force: true });
    await expect(tipOf(mark.page())).toHaveText(text, { timeout: 2_000 });
  }).toPass();

test('pointing explains a term, a role and a heading, and a right click opens the menu', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  const leader = nodeOf(page, 'n3');
  await expectTip(leader.getByText('term 1'), /^n3’s term is 1: a numbered period/);
  await expectTip(leader.getByText('Leader'), /^Leader \(n3\): the server that accepts/);
  await leader.getByText('n3').click({ button: 'right' });
  const menu = page.getByRole('toolbar', { name: 'Actions for n3' });
  await expect(menu).toHaveText(/^n3 is the leader in term 1\./);
  await menu.getByRole('button', { name: 'Isolate' }).click();
  await expectTip(page.locator('[data-heading="n3"] text'), /^A partition separates n3\b.* from/);
});

test('the legend begins with the marks on the stage, and omits those of other protocols', async ({
  page,
}) => {
  await openLink(page, '#/raft/free-play?t=1');
  await choose(page, 'More', 'Legend');
  const legend = page.getByRole('dialog', { name: 'Legend' });
  await expect(legend).toHaveText(
    /On the stage now.*The leader.*Other marks.*Crashed.*A vote request/,
  );
  await expect(legend).not.toHaveText(/hash ring|Byzantine|A clock|of a lock/);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('a tap explains a role, and still opens the menu', async ({ page }) => {
    await openLink(page, '#/raft/playground?t=1.5');
    await expect(async () => {
      await nodeOf(page, 'n3').getByText('Leader').tap();
      await expect(tipOf(page)).toHaveText(/accepts client commands/, { timeout: 2_000 });
      await expect(page.getByRole('toolbar', { name: 'Actions for n3' })).toBeVisible({
        timeout: 2_000,
      });
    }).toPass();
  });
});
