import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { jumpToNextStop, openLink, shownSeconds, toldOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const bandOf = (page: Page) => page.getByRole('region', { name: 'Story' });

test('a story waits at its first stop, and Next leads from stop to stop to its end', {
  tag: '@quick',
}, async ({ page }) => {
  await openLink(page, '#/raft/split-vote');
  const band = bandOf(page);
  await expect(band).toContainText('n5 is down,');
  await expect(band).toContainText('1 of 5');
  await expect(band.getByRole('button', { name: 'Back' })).toBeDisabled();
  await expect.poll(() => shownSeconds(page)).toBe(0);
  for (const sentence of [
    'time out together',
    'This is a split vote',
    'only candidate in term 2',
    'n1 wins term 2',
  ]) {
    await jumpToNextStop(page);
    await expect(band).toContainText(sentence);
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  }
  await page.keyboard.press('ArrowLeft');
  await expect(band).toContainText('only candidate in term 2');
  await jumpToNextStop(page);
  await expect(band).toContainText(/The end\..*n1 wins term 2/);
  const nextStory = band.getByRole('button', { name: 'Next story' });
  const title = (await nextStory.textContent())?.replace(/^Next story /, '') ?? '';
  await nextStory.click();
  await expect(page.getByRole('button', { name: /Open another story/ })).toContainText(title);
  await expect(page.getByRole('button', { name: /Open another story/ })).not.toContainText(
    'A split vote',
  );
  await expect(band).toContainText(/1 of \d/);
});

test('after a deed of one’s own the story is silent, and Backspace returns to it as it was', async ({
  page,
}) => {
  await openLink(page, '#/raft/wrong-side?t=0.91');
  const band = bandOf(page);
  await expect(band).toContainText('c3 sends y=4');
  await page.keyboard.press('2');
  await page.keyboard.press('k');
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
  await expect(band).toContainText('n2 crashes.');
  await expect(band).not.toContainText('c3 sends');
  await page.keyboard.press('ArrowRight');
  await expect(band).not.toContainText('A partition isolates');
  await page.keyboard.press('Backspace');
  await expect(band).toContainText('c3 sends y=4');
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/up/);
  await expect.poll(() => shownSeconds(page)).toBe(0.91);
});

test('axe finds nothing serious in a story', async ({ page }) => {
  await openLink(page, '#/raft/wrong-side');
  await expect(bandOf(page)).toContainText('1 of');
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('the empty address offers a story that asks, waits for a deed, and sums up what was predicted', async ({
  page,
}) => {
  await openLink(page, '');
  const band = bandOf(page);
  await band.getByRole('button', { name: 'Guided story' }).click();
  await expect(band).toContainText('1 of 16');
  await jumpToNextStop(page);
  await jumpToNextStop(page);
  const asked = page.getByRole('region', { name: 'Question' });
  await expect(asked).toContainText('When can n2 first acknowledge');
  const right = asked.getByRole('button', { name: /three servers/ });
  await page.keyboard.press((await right.locator('kbd').textContent()) ?? '');
  await expect(right).toHaveAttribute('aria-pressed', 'true');
  await jumpToNextStop(page);
  await expect(page.getByRole('region', { name: 'Feedback' })).toContainText('Correct.');
  await jumpToNextStop(page);
  await expect(band).toContainText('Crash the leader');
  await page.keyboard.press('k');
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
  await expect(band).toContainText('n2 has crashed', { timeout: 15_000 });
  expect(await seriousAxeViolations(page)).toEqual([]);
});

for (const [width, height] of [
  [390, 664],
  [1024, 768],
] as const) {
  test(`the longest caption is read whole at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, '#/multi-paxos/jumps-around?t=2.5');
    const caption = bandOf(page).getByText('Three full replicas would have stayed available.');
    await expect(caption).toBeVisible();
    const hidden = () => caption.evaluate((text) => text.scrollHeight - text.clientHeight);
    await expect.poll(hidden).toBeLessThanOrEqual(1);
  });
}
