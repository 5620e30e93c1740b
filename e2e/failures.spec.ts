import { seriousAxeViolations } from './axe.ts';
import { choose, openPaused, openSetup, toldOf, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf, nextUntil } from './phases.ts';

test('a placed store opens on its failures, and a cell’s run ends on its claim', async ({
  page,
}) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, '#/multi-master/free-play?t=1');
  await openSetup(page, 'Regions');
  await buttonOf(page, 'Three regions').click();
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: 'What if' }).click();
  const table = page.getByRole('table', { name: 'What if a region fails?' });
  await expect(page.getByText(/^From \d+ runs/)).toBeVisible({ timeout: 30_000 });
  await expect(page).toHaveURL(/ask=region-fails/);
  expect(await seriousAxeViolations(page)).toEqual([]);

  await table.getByRole('link', { name: /^No failure, c1 in Virginia/ }).focus();
  await page.keyboard.press('ArrowDown');
  const cell = table.getByRole('link', { name: /^Virginia destroyed, c1.*Saved write lost/ });
  await expect(cell).toBeFocused();
  await page.keyboard.press('Enter');
  await nextUntil(page, /^Virginia is destroyed/);
  await expect(toldOf(page, 'n1')).toHaveAccessibleName(/destroyed/);
  await expect(buttonOf(page, 'Heal')).toBeDisabled();
  await nextUntil(page, /^A write of tea was saved in \d+ ms, and is lost/);
  await expect(buttonOf(page, 'Watch again')).toBeVisible();

  await page.reload();
  await waitForRun(page);
  await expect(captionOf(page)).toContainText(/^A write of tea was saved/);
  await expect(cell).toHaveAttribute('aria-current', 'true', { timeout: 30_000 });
  const download = page.waitForEvent('download');
  await choose(page, 'Save table', 'Download as SVG');
  expect((await download).suggestedFilename()).toMatch(/region-fails.*\.svg$/);
  await choose(page, 'a region', 'a server');
  await expect(page.getByRole('rowheader', { name: 'n1 destroyed' })).toBeVisible();

  await choose(page, 'Crash…', /^Destroy Dublin/);
  await expect(captionOf(page)).toContainText('Dublin is destroyed');
  await expect(buttonOf(page, /^Restart/)).toBeDisabled();
});
