import type { Page } from '@playwright/test';
import { nodeOf, openLink, stageOf, toldOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const sideOf = (page: Page, id: string) => stageOf(page).locator(`[data-side~="${id}"]`);

const splitOffTwo = async (page: Page): Promise<void> => {
  for (const key of ['c', '4', '5', 'Enter']) await page.keyboard.press(key);
  await expect(sideOf(page, 'n4')).toHaveAttribute('data-side', /^n4 n5/);
  await expect(stageOf(page)).not.toHaveAttribute('data-gliding');
};

test('a node changes sides by a drag or its menu, and Heal restores the circle @gate', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openLink(page, '#/raft/playground?t=1.5');
  const seat = (await nodeOf(page, 'n4').getAttribute('transform')) ?? '';
  await splitOffTwo(page);
  await expect(nodeOf(page, 'n4')).not.toHaveAttribute('transform', seat);

  await toldOf(page, 'n3').dragTo(sideOf(page, 'n4'), { force: true });
  await expect(sideOf(page, 'n4')).toHaveAttribute('data-side', /^n3 n4 n5/);
  await nodeOf(page, 'c1').getByRole('button').first().press('Enter');
  await page.getByRole('button', { name: 'Move to the other side' }).press('Enter');
  await expect(sideOf(page, 'c1')).toHaveAttribute('data-side', /^n3 n4 n5/);

  const width = (await sideOf(page, 'n4').getAttribute('width')) ?? '';
  await stageOf(page).dispatchEvent('wheel', { deltaY: -20, ctrlKey: true });
  await expect(sideOf(page, 'n4')).not.toHaveAttribute('width', width);
  await stageOf(page).dispatchEvent('wheel', { deltaY: 120, ctrlKey: true });

  await page.keyboard.press('h');
  await expect(nodeOf(page, 'n4')).toHaveAttribute('transform', seat);
});

for (const reducedMotion of ['reduce', 'no-preference'] as const)
  test(`servers glide to their sides unless motion is reduced (${reducedMotion})`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion });
    await openLink(page, '#/raft/playground?t=1.5');
    const seen = await stageOf(page).evaluateHandle((stage) => {
      const changes: string[] = [];
      const record = () =>
        getComputedStyle(stage.querySelector('[data-node="n1"] text')).textRendering;
      new MutationObserver((records) => changes.push(...records.map(record))).observe(stage, {
        attributeFilter: ['data-gliding'],
      });
      return changes;
    });
    await splitOffTwo(page);
    // Other text would be shaped again in each frame of the glide.
    const renderings = (await seen.jsonValue()).map((each) => each.toLowerCase());
    expect(renderings).toEqual(
      reducedMotion === 'reduce' ? [] : ['geometricprecision', 'optimizelegibility'],
    );
  });
