import { axeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixtures.ts';

test.use({ viewport: { width: 390, height: 664 }, contextOptions: { reducedMotion: 'reduce' } });

test('the keyboard unfolds a related question and follows its link', async ({ page }) => {
  await page.goto('./#/library');
  await page.getByRole('searchbox').fill('can raft have two leaders at once?');
  const related = page.getByRole('region', { name: 'Related questions' });
  await expect(related.locator('summary')).toHaveCount(5);
  await expect(related.getByRole('link')).toHaveCount(0);
  for (const key of ['Tab', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key);
  await page.keyboard.press('Enter');
  await expect(related.getByText('same term').first()).toBeVisible();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/raft\/wrong-side/);
});

test('a protocol’s page loads its questions when they are unfolded', async ({ page }) => {
  const QUESTION = 'Why are election timeouts random?';
  const scripts = [];
  page.on('response', (each) => each.url().endsWith('.js') && scripts.push(each));
  await page.goto('./#/library?page=raft');
  const summary = page.getByText('Common questions');
  await expect(summary).toBeVisible();
  const texts = await Promise.all(scripts.map((each) => each.text()));
  expect(texts.join().includes(`## ${QUESTION}`)).toBe(false);
  await summary.press('Enter');
  await page.getByText(QUESTION).click();
  await expect(page.getByRole('link', { name: 'Story: A split vote' })).toBeVisible();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
});
