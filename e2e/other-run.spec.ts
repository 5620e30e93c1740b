import type { Locator, Page } from '@playwright/test';
import { labAddress } from '../src/labs/link.ts';
import { axeViolationsInBothThemes } from './axe.ts';
import { nodeOf, openLink, pause, shownSeconds, toldOf, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';

/** Every participant has voted Yes, and the coordinator has crashed undecided. */
const BLOCKED =
  '#/two-phase-commit/s/2/z2y6Q4kYYNWpWwCs4VN1IfU-UiS5FaWmKhRAyh9IbJkYwaPLBDW6UOpFkEORBEB1DRHVMNxDiHrYkNzAIi2pE6hPk3DUp8k4xEFFDZJ4LEp-QYlDQwMjQ0sjYB7A4Q3MzIwZq-CWCSQw0oARFgCKL6tqoJ3AmgoYXcDS1KgWAA?t=2';

test('a blocked participant looks the same in a run that commits, and the way back survives a reload', {
  tag: '@gate',
}, async ({ page }) => {
  await openLink(page, BLOCKED);
  await nodeOf(page, 'n3').click();
  const panel = page.getByRole('region', { name: 'Inside n3' });
  const body = panel.getByRole('group', { name: 'Contents of n3' });
  const caption = page.getByRole('region', { name: 'Story' });
  const strip = page.getByRole('region', { name: 'Another run' });
  await expect(panel).toContainText('n1 is only cut off, and c1 has been told “committed”.');
  await expect(body).toContainText('for the decision on c1#1');
  const before = await body.innerHTML();
  await body.getByRole('button', { name: 'Why?' }).click();
  await expect(caption).toContainText('n1 is down');

  await panel.getByRole('button', { name: 'Show that run' }).press('Enter');
  await expect(nodeOf(page, 'c1')).toContainText('committed');
  await expect(caption).toContainText('n3 cannot tell this run from yours');
  await expect(panel.getByRole('button', { name: 'Back to my run' })).toBeFocused();
  await expect(caption.getByRole('button', { name: /^Heal/ })).toBeVisible();
  await expect.poll(() => body.innerHTML()).toBe(before);

  await expect(page).toHaveURL(/\/b\/2\//);
  await page.reload();
  await expect(panel).toContainText('Nothing above has changed');
  await strip.getByRole('button', { name: 'Back to my run' }).click();
  await expect(nodeOf(page, 'n1')).toHaveAttribute('data-status', 'down');
  await expect(strip).toBeHidden();
  await expect.poll(() => body.innerHTML()).toBe(before);
});

const panelOf = (page: Page, id: string): Locator =>
  page.getByRole('region', { name: `Inside ${id}` });
const stripOf = (page: Page): Locator => page.getByRole('region', { name: 'Another run' });
const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });

/** Opens a server's panel by keyboard. */
const lookInside = async (page: Page, id: string): Promise<void> => {
  await toldOf(page, id).last().press('Enter');
  await page.getByRole('button', { name: 'Look inside' }).press('Enter');
};

/** Goes by keyboard from the open panel of `id` to a run in which n1 has not crashed, and back. */
const visitOtherRun = async (
  page: Page,
  id: string,
  whileThere?: () => Promise<void>,
): Promise<void> => {
  await button(panelOf(page, id), 'Show that run').press('Enter');
  await expect(stripOf(page)).toBeInViewport({ ratio: 1 });
  await expect(nodeOf(page, 'n1')).toHaveAttribute('data-status', 'up');
  await expect(page.locator('body')).not.toBeFocused();
  await whileThere?.();
  // This fails if anything covers the button.
  await button(stripOf(page), 'Back to my run').click({ trial: true });
  await button(stripOf(page), 'Back to my run').press('Enter');
  await expect(stripOf(page)).toBeHidden();
  await expect(nodeOf(page, 'n1').last()).toHaveAttribute('data-status', 'down');
};

test.describe('in every place that has a panel', () => {
  test.use({ viewport: { width: 1366, height: 657 }, contextOptions: { reducedMotion: 'reduce' } });

  for (const mode of ['present', 'embed'])
    test(`?${mode} leads to the other run and back`, async ({ page }) => {
      await openLink(page, `?${mode}${BLOCKED}`);
      await lookInside(page, 'n3');
      await visitOtherRun(page, 'n3');
    });

  test('an exported file shows the variables, and finds the other run', async ({ page }, info) => {
    const path = info.outputPath('blocked.html');
    await openLink(page, BLOCKED);
    await button(page, 'Share').click();
    const download = page.waitForEvent('download');
    await button(page, 'HTML').click();
    await (await download).saveAs(path);
    await openOffline(page, path);
    await waitForRun(page);
    await lookInside(page, 'n3');
    await expect(panelOf(page, 'n3')).toContainText(/On disk.*prepare c1#1.*In memory.*locks/);
    await visitOtherRun(page, 'n3');
  });

  test('a lab shows the student’s variables, and has a way back from the other run', async ({
    page,
  }) => {
    const source = `import { defineProtocol, ms } from 'quorate';
export default defineProtocol<any>({
  initialState: () => ({ pingCount: 0 }),
  start: (node) => node.setTimer('tick', ms(50)),
  states: { running: {
    tick(node) { node.broadcast({ type: 'ping' }); node.setTimer('tick', ms(50)); },
    ping(node) { node.state.pingCount += 1; },
  } },
});`;
    await page.goto(`./${labAddress({ lab: 'blank', source })}`);
    await button(page, 'Run this code').click();
    await button(page, 'Play with my code').click();
    await waitForRun(page);
    await toldOf(page, 'n1').press('Enter');
    await page.keyboard.press('k');
    await page.keyboard.press('Escape');
    const crashSeconds = await shownSeconds(page);
    await pause(page);
    await button(page, 'Play').click();
    await expect
      .poll(() => shownSeconds(page), { timeout: 90_000 })
      .toBeGreaterThan(crashSeconds + 0.1);
    await pause(page);
    await lookInside(page, 'n2');
    await expect(panelOf(page, 'n2')).toContainText(/Variables.*pingCount/);
    await expect(panelOf(page, 'n2')).not.toContainText('On disk');
    await visitOtherRun(page, 'n2');
    await expect(page.getByRole('textbox', { name: 'Your code' })).toContainText('pingCount');
  });

  test('a pair shows one cluster’s other run, and returns to both, also after a reload', async ({
    page,
  }) => {
    await openLink(page, BLOCKED);
    await page.getByRole('button', { name: /^Compare with/ }).click();
    await page.getByRole('button', { name: /^Three-phase commit/ }).click();
    await expect(nodeOf(page, 'n3')).toHaveCount(2);
    await pause(page);
    const seconds = await shownSeconds(page);
    await lookInside(page, 'n3');
    await expect(
      page.getByRole('tab', { name: 'Three-phase commit', selected: true }),
    ).toBeVisible();
    await visitOtherRun(page, 'n3', () =>
      expect(panelOf(page, 'n3')).toContainText('Nothing above has changed'),
    );
    await expect(
      page.getByRole('tab', { name: 'Three-phase commit', selected: true }),
    ).toBeVisible();
    await visitOtherRun(page, 'n3', async () => {
      await expect(page).toHaveURL(/#\/three-phase-commit\/b\/2\//);
      await page.reload();
    });
    await expect(nodeOf(page, 'n3')).toHaveCount(2);
    expect(await shownSeconds(page)).toBe(seconds);
  });
});

for (const [device, viewport] of [
  ['a laptop', { width: 1366, height: 657 }],
  ['a phone', { width: 390, height: 664 }],
] as const)
  test(`the keyboard reaches every kind of panel and the other run on ${device}, and axe finds no fault`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize(viewport);
    const check = async (): Promise<void> => {
      await expect(page.locator('body')).not.toBeFocused();
      expect.soft(await axeViolationsInBothThemes(page)).toEqual([]);
    };
    await openLink(page, BLOCKED);
    await lookInside(page, 'n3');
    await expect(button(page, 'Show that run')).toBeVisible();
    await check();
    await visitOtherRun(page, 'n3', check);
    await page.keyboard.press('Escape');

    await lookInside(page, 'client c1');
    await expect(panelOf(page, 'c1')).toContainText('In memory');
    await check();
    await button(page, 'More for c1').press('Enter');
    await page.getByRole('menuitem', { name: 'Link…' }).press('Enter');
    await button(page, 'c1 – n2').press('Enter');
    await expect(panelOf(page, 'c1 – n2')).toContainText('latency');
    await check();
    await page.keyboard.press('Escape');
    await expect(toldOf(page, 'client c1')).toBeFocused();

    await openLink(page, '#/raft/free-play?t=0.999');
    await toldOf(page, 'n3').focus();
    await page.keyboard.press('w');
    await pause(page);
    await page.keyboard.press('Escape');
    await page.keyboard.press('m');
    await expect(button(page, 'Duplicate')).toBeInViewport({ ratio: 1 });
    await check();
    await button(page, 'Drop').press('Enter');
    await check();
  });
