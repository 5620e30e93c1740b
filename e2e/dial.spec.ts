import { axeViolationsInBothThemes } from './axe.ts';
import { choose, openPaused, savePicture, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf } from './phases.ts';

const SLIDER = { name: 'Longest extra delay on all links' };

test('the dial turns by key and by drag, and the stage keeps its size @gate', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPaused(page, '#/two-phase-commit/free-play?t=1');
  const stage = await stageOf(page).boundingBox();
  const slider = page.getByRole('slider', SLIDER);
  await choose(page, 'Partition', /^Slow network/);
  await expect(slider).toBeFocused();
  await expect(slider).toHaveAttribute('aria-valuetext', /^\+150 ms\. Aborted/, {
    timeout: 60_000,
  });
  await expect(slider).toHaveAccessibleDescription(/sample/);
  expect(await stageOf(page).boundingBox()).toEqual(stage);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  await page.keyboard.press('ArrowRight');
  await expect(buttonOf(page, 'Up to 200 ms slower')).toBeVisible();
  await slider.getByText('+500 ms').dragTo(slider.getByText('+25 ms'));
  await expect(buttonOf(page, 'Up to 25 ms slower')).toBeVisible();
  await buttonOf(page, 'Undo').click();
  await page.keyboard.press('Escape');
  await expect(slider).toBeHidden();
  await buttonOf(page, 'Up to 200 ms slower').click();
  await expect(slider).toBeVisible();
  await buttonOf(page, /^Heal$/).click();
  await expect(slider).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('the dial turns by touch, beside the tools', async ({ page }) => {
    await openPaused(page, '#/two-phase-commit/free-play?t=1');
    await choose(page, 'Partition', /^Slow network/);
    await page.getByRole('slider', SLIDER).getByText('300', { exact: true }).tap();
    await expect(page.getByText('+300 ms on all links')).toBeVisible();
    await expect(buttonOf(page, /^Heal$/)).toBeVisible();
  });
});

test('what is shared after the leader’s crash has the screen’s band and names the delay', async ({
  page,
}) => {
  await openPaused(page, '#/raft/free-play?t=1.5');
  await choose(page, 'Partition', /^Slow network/);
  await buttonOf(page, 'Crash leader').click();
  await buttonOf(page, 'Result').click();
  const zones = page.locator('[data-whole="true"] [data-tone]');
  await expect(zones.first()).toContainText('Committed', { timeout: 90_000 });
  const band = await zones.evaluateAll((all) => all.map((each) => each.dataset.tip));
  expect(`${await savePicture(page, 'Cluster as SVG')}`).toContain(
    'All links: up to 150 ms slower',
  );
  await page.setViewportSize({ width: 960, height: 600 });
  await page.goto(`./?embed${new URL(page.url()).hash}`);
  await expect(zones).toHaveCount(band.length, { timeout: 90_000 });
  expect(await zones.evaluateAll((all) => all.map((each) => each.dataset.tip))).toEqual(band);
  // A second row would leave the stage too little height for its labels.
  expect(
    (await page.getByRole('region', { name: 'Bad network' }).boundingBox()).height,
  ).toBeLessThan(75);
});
