import { seriousAxeViolations } from './axe.ts';
import { openDockTab, openLink, savePicture, waitForFrames } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ reducedMotion: 'reduce' });

test('a link shows timestamps, and two events can be compared by keyboard or pointer', async ({
  page,
}) => {
  await openLink(page, '?timestamps=vector#/snapshot/never-happened?t=0.5');
  const bar = page.getByRole('group', { name: 'Logical timestamps' });
  const status = bar.getByRole('status');
  await expect(status).toContainText('Entries: [n1,n2,c1,c2,c3]');

  await bar.getByRole('button', { name: 'Pick event' }).focus();
  for (const key of ['ArrowRight', 'Enter', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'Enter'])
    await page.keyboard.press(key);
  await expect(status).toHaveText('A happened before B, so [0,0,1,0,0] < [2,0,1,1,0].');

  await waitForFrames(page);
  for (const timestamp of ['[0,0,1,0,0]', '[2,0,1,1,0]', '[1,0,1,0,0]', '[0,0,0,1,0]']) {
    const box = await page.locator('[data-annotations]').getByText(timestamp).boundingBox();
    if (box === null) throw new Error(`${timestamp} is not drawn.`);
    await page.mouse.click(box.x + box.width / 2, box.y + box.height);
  }
  await expect(status).toContainText('A and B are concurrent');
  await bar.getByRole('button', { name: 'Lamport' }).click();
  await expect(status).toContainText('2 and 1');
  await expect(page).toHaveURL(/timestamps=lamport/);
  expect(await seriousAxeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Show Lamport and vector timestamps' }).click();
  await expect(bar).toBeHidden();
  await expect(page).not.toHaveURL(/timestamps/);
});

test('the snapshot story opens the diagram at its cut, which an exported image includes', async ({
  page,
}) => {
  await openLink(page, '#/snapshot/first-visit?t=0.5');
  await expect(page.locator('[data-annotations] text')).toHaveText(['$30', '$100', '$70', '$100']);
  const svg = (await savePicture(page, 'Space-time diagram as SVG')).toString();
  expect(svg).toContain('>$70<');
  expect(svg).not.toContain('var(');
});

test('the diagram stays open from one story’s cut to another’s', async ({ page }) => {
  const labels = page.locator('[data-annotations] text');
  await openLink(page, '#/snapshot/first-visit?t=0.5');
  await expect(labels).toHaveCount(4);
  await openLink(page, '#/snapshot/overtaking?t=0.4');
  await expect(labels).toHaveText(['$30', '$100', '$130']);
});

test('a story stop shows timestamps, which do not carry over to the next run', async ({ page }) => {
  const button = page.getByRole('button', { name: 'Show Lamport and vector timestamps' });
  await openLink(page, '#/snapshot/never-happened?t=0.45');
  await expect(button).toHaveAttribute('aria-pressed', 'true');
  // The two sends that the caption calls concurrent.
  for (const timestamp of ['[2,0,1,1,0]', '[0,1,0,0,1]'])
    await expect(page.getByText(timestamp)).toBeVisible();
  await openLink(page, '#/snapshot/playground?t=1');
  await openDockTab(page, 'Space-time');
  await expect(button).toHaveAttribute('aria-pressed', 'false');
});
