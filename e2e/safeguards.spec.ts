import { seriousAxeViolations } from './axe.ts';
import { openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf } from './phases.ts';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

test('a remote plays an experiment without its rule, and then goes on', async ({ page }) => {
  test.slow();
  const main = page.getByRole('region', { name: 'Story' }).locator('[data-main-action]');
  const verdicts = page.getByRole('region', { name: 'Verdicts' });
  await openLink(page, '#/spanner/free-play?try=read-through-a-slower-clock');
  const figure = page.getByRole('tabpanel').first();
  const box = await figure.boundingBox();
  await buttonOf(page, 'Result').click();
  await expect(verdicts).toContainText('Kept safe by Commit wait', { timeout: 30_000 });
  expect(await figure.boundingBox()).toEqual(box);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await buttonOf(page, 'Present').click();
  await expect(main).toHaveText('Play without the rule');
  await page.keyboard.press('PageDown');
  const dialog = page.getByRole('dialog', { name: 'Commit wait' });
  await expect(dialog).toContainText('Up to here, both runs are the same.');
  await page.keyboard.press('End');
  await expect(dialog).toContainText('This violates “Strict serializability”');
  await page.keyboard.press('PageDown');
  await expect(dialog).toBeHidden();
  await expect(main).toHaveText(/^New run: Commit across two shards/);
});

test('a finding outlasts the next action, and a phone reaches it from the verdict', async ({
  page,
}) => {
  test.slow();
  const verdicts = page.getByRole('region', { name: 'Verdicts' });
  const finding = 'Kept safe by One vote per term after the crash of n3';
  await openLink(page, '#/raft/free-play?t=1');
  await buttonOf(page, 'Crash leader').click();
  await buttonOf(page, 'Result').click();
  await expect(verdicts).toContainText(finding, { timeout: 60_000 });
  await buttonOf(page, 'Send a request').click();
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(verdicts.getByRole('button')).toHaveCount(1);
  await verdicts.getByRole('button').click();
  await expect(page.getByRole('dialog')).toContainText(finding);
  await buttonOf(page, 'Play without it').click();
  await expect(page.getByRole('dialog', { name: 'One vote per term' })).toBeVisible();
});
