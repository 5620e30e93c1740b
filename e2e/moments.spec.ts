import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes, seriousAxeViolations } from './axe.ts';
import { choose, openLink, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';
import { speechOf } from './speech.ts';

test.use({ viewport: { width: 1366, height: 657 }, contextOptions: { reducedMotion: 'reduce' } });

const BLOCKED = 'n2, n3 and n4 are blocked';
const WORKER = { timeout: 30_000 };

const bandOf = (page: Page): Locator => page.getByRole('slider', { name: /^Moment of/ });
const cellOf = (page: Page, label: string): Locator =>
  bandOf(page).getByText(label, { exact: true }).first();
const rowsOf = (page: Page): Locator =>
  page.getByRole('table', { name: 'What happened' }).getByRole('rowheader');

const centreOf = async (locator: Locator) => {
  const { height, width, x, y } = (await locator.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
};

/** Presses tools, and skips to the result of each. */
const act = async (page: Page, ...tools: RegExp[]): Promise<void> => {
  for (const name of tools) {
    await page
      .getByRole('toolbar', { name: 'Tools' })
      .getByRole('button', { name })
      .first()
      .click();
    await page.keyboard.press('End');
  }
};

/** Crashes the coordinator too late to block anything, and returns the invitation. */
const crashLate = async (
  page: Page,
  query = '',
  name: string | RegExp = 'Move crash n1: what if earlier?',
): Promise<Locator> => {
  test.slow();
  await openLink(page, `${query}#/two-phase-commit/free-play?t=1`);
  await act(page, /^Transaction/, /^Crash/);
  const invitation = buttonOf(page, name);
  await expect(invitation).toBeVisible(WORKER);
  return invitation;
};

test('dragging a crash blocks two-phase commit, as one undo step with a link', {
  tag: '@gate',
}, async ({ page }) => {
  const { x, y } = await centreOf(await crashLate(page));
  const before = await captionOf(page).textContent();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 20, y);
  await page.mouse.move((await centreOf(cellOf(page, 'Aborted'))).x, y);
  await expect(captionOf(page)).toContainText('is aborted');
  await page.mouse.move((await centreOf(cellOf(page, 'Blocked'))).x, y);
  await page.mouse.up();
  await expect(captionOf(page)).toContainText(BLOCKED);
  await expect(rowsOf(page)).toHaveCount(2);
  for (const hasText of ['Undecided', 'n1 crashed'])
    await expect(rowsOf(page).filter({ hasText })).toBeInViewport({ ratio: 0.9 });
  await buttonOf(page, 'Done').click();
  await buttonOf(page, 'Undo').click();
  await expect(captionOf(page)).toHaveText(before);
  await expect(page).toHaveURL(/\?t=1/);
  await page.keyboard.press('Control+Shift+Z');
  await expect(captionOf(page)).toContainText(BLOCKED);
  // The address follows after a delay. Until then it can be the aborted run's, which ends at almost the same time.
  const other = await page.context().newPage();
  await expect(async () => {
    await other.goto('about:blank');
    await other.goto(page.url());
    await waitForRun(other);
    await expect(captionOf(other)).toContainText(BLOCKED);
  }).toPass({ timeout: 90_000 });
  await other.close();
  await page.reload();
  await waitForRun(page);
  await expect(captionOf(page)).toContainText(BLOCKED);
});

test('the keyboard moves, puts back, keeps and removes a crash in Present', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const invitation = await crashLate(page, '?present');
  const before = await captionOf(page).textContent();
  await invitation.press('Enter');
  await expect(bandOf(page)).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await expect(bandOf(page)).toHaveAttribute(
    'aria-valuetext',
    'Just before sending COMMIT: Blocked (though committed)',
  );
  await expect(speechOf(page)).toContainText(BLOCKED);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(bandOf(page)).toHaveAttribute('aria-valuetext', /^After it receives YES.*undecided/);
  await page.keyboard.press('Escape');
  await expect(captionOf(page)).toHaveText(before);
  await expect(buttonOf(page, 'Exit presentation')).toBeVisible();

  await invitation.press('Enter', WORKER);
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  await buttonOf(page, 'Move crash n1: what if later?').press('Enter', WORKER);
  await page.keyboard.press('Delete');
  await expect(bandOf(page)).toBeHidden();
  await expect(speechOf(page)).toContainText('Removed: crash n1');
  await expect(captionOf(page)).toContainText('is committed');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a finger taps and drags a crash, and the menu reaches any other action', async ({
    page,
  }) => {
    await (await crashLate(page, '', /^Crash n1 (earlier|at another moment)$/)).tap();
    await expect(captionOf(page)).toContainText(BLOCKED, WORKER);
    await cellOf(page, 'Aborted').tap();
    await expect(captionOf(page)).toContainText('is aborted');
    const input = await page.context().newCDPSession(page);
    for (const [type, touchPoints] of [
      ['touchStart', [await centreOf(cellOf(page, 'Aborted'))]],
      ['touchMove', [await centreOf(cellOf(page, 'Blocked'))]],
      ['touchEnd', []],
    ])
      await input.send('Input.dispatchTouchEvent', { type, touchPoints });
    await expect(captionOf(page)).toContainText(BLOCKED);
    expect(await seriousAxeViolations(page)).toEqual([]);
    await buttonOf(page, 'Done').click();

    await act(page, /^Restart/, /^Transaction/);
    await choose(page, 'More', 'Move an action');
    await expect(captionOf(page)).toHaveText(/^\S+ transaction b=1 c=1 d=1 is aborted/, WORKER);
    await choose(page, 'Crash n1', /^Commit b=2/);
    await expect(bandOf(page)).toHaveAccessibleName(/^Moment of “commit b=2/, WORKER);
  });
});
