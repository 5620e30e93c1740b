import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';

test('a clicked run’s slides end on its diagram, and are saved as PNG files', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/chain-replication/free-play?t=1');
  await page
    .getByRole('toolbar', { name: 'Tools' })
    .getByRole('button', { name: /^Read/ })
    .first()
    .click();
  await expect(captionOf(page)).toContainText(/^c\d/);
  await buttonOf(page, 'Share').click();
  await button(page, 'Slides').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Save as PNG files').click({ timeout: 60_000 }),
  ]);
  const slides = page.locator('#printed > section');
  await expect(slides.last().getByRole('img', { name: 'Message diagram' })).toBeVisible();
  await expect(
    slides.locator('[data-tool$=" write"]:visible, [data-tool$=" corner"]:visible'),
  ).toHaveCount(0);
  const { 'captions.txt': captions, ...images } = unzipSync(readFileSync(await download.path()));
  expect(strFromU8(captions)).toContain('slide-01.png\nc1 asks n4 to read x.');
  const files = Object.values(images).map((bytes) => Buffer.from(bytes));
  // Blank pictures would all be the same.
  expect(new Set(files.map((file) => file.toString('base64'))).size).toBe(await slides.count());
  for (const file of files)
    expect([file.readUInt32BE(16), file.readUInt32BE(20)]).toEqual([2560, 1440]);
});
