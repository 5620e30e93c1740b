import { seriousAxeViolations } from './axe.ts';
import { choose, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 390, height: 664 } });

test('the search in Help leads to lessons whose widgets work by keyboard', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name });
  const expectStatus = (hasText: string) =>
    expect(page.getByRole('status').filter({ hasText })).toBeVisible();
  const figureAfter = async (text: string) => {
    const figure = page.getByText(text).locator('xpath=following::figure[1]');
    await figure.scrollIntoViewIfNeeded();
    return figure;
  };
  const openTopic = async (name: string) => {
    await page.goto('#/help/topics');
    await waitUntilSettled(page);
    await choose(page, 'Menu', 'Search');
    await page.getByRole('searchbox').fill(name);
    await page
      .getByRole('list', { name: 'Search results' })
      .getByRole('link')
      .first()
      .press('Enter');
  };

  await openTopic('failure models');
  await expect(await figureAfter('compare what n2 observes')).toContainText('two primaries');
  await page.getByLabel('Disk corruption').press('Space');
  await button('108').press('Enter');
  await button('Watch this run').press('Enter');
  // The first stop points at the timeline, and a phone shows one view at a time.
  await page.getByRole('tab', { name: 'Cluster' }).press('Enter');
  await expect(stageOf(page)).toBeVisible();
  await page.goBack();
  await expectStatus('Correct. Raft compares only');
  expect(await seriousAxeViolations(page)).toEqual([]);

  await openTopic('logical time');
  await button('] n1 executes x=1').press('Enter');
  await button('] n2 executes x=2').press('Enter');
  await expectStatus('A and B are concurrent');
  await page.getByRole('slider', { name: /c2/ }).last().press('End');
  await expectStatus('A happened before B');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await button('Watch with vector').press('Enter');
  await expect(page.getByRole('group', { name: 'Logical timestamps' })).toBeVisible();

  await openTopic('geo-replication');
  const placements = await figureAfter('survives the loss of Virginia');
  await placements.getByRole('button', { name: '2 + 2 + 1' }).press('Space');
  await expect(placements).toContainText('Dublin and Tokyo have a majority');
  await page.getByLabel('Delay between regions').press('End');
  await expectStatus('loses 8 of 24');
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a real system and a found experiment open in free play', async ({ page }) => {
  await page.goto('#/library');
  await page.getByRole('searchbox').fill('real systems');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('rowheader', { name: 'Kafka' })).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: /model of Kafka/ }).click();
  await expect(stageOf(page).getByRole('button', { name: /^n4.*controller/i })).toBeVisible();
  await page.goto('#/library');
  await page.getByRole('searchbox').fill('collect garbage during a partition');
  await page.keyboard.press('Enter');
  await expect(page.getByText('asks whether B is unreachable').first()).toBeVisible();
});
