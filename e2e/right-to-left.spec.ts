import type { Locator } from '@playwright/test';
import { storyLink } from '../src/course/testing/homework.ts';
import { openLink } from './cluster.ts';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

/** It begins with a Latin letter, which would mislead `dir="auto"`. */
const CAPTION = 'n1 שולח RequestVote אל n2, ואז מחכה לרוב.';

const STORY = `# בחירת n1 למנהיג (ends 400 ms)
on raft
with by-hand, nodes 3
0 ms campaign n1 "${CAPTION}"
100 ms "n1 is the leader."
`;

const leftOf = async (name: Locator): Promise<number> => (await name.boundingBox()).x;

const expectRightToLeft = async (caption: Locator): Promise<void> => {
  await expect(caption).toHaveCSS('direction', 'rtl');
  const [first, second] = ['n1', 'n2'].map((id) => caption.locator(`[data-mention="${id}"]`));
  await expect.poll(async () => (await leftOf(first)) - (await leftOf(second))).toBeGreaterThan(0);
};

test('a Hebrew caption is set right to left on the page, on slides and in the editor', async ({
  page,
}) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLink(page, await storyLink(STORY));
  await expectRightToLeft(page.getByRole('region', { name: 'Story' }).locator('p').first());

  await button(page, 'Share').click();
  await button(page, 'Slides').click();
  await expect(button(page, 'Print or save as PDF')).toBeEnabled({ timeout: 60_000 });
  const captions = page.locator('#printed [data-caption]');
  await expectRightToLeft(captions.first());
  await expect(captions.nth(1)).toHaveCSS('direction', 'ltr');
  await page.keyboard.press('Escape');

  await button(page, 'Share').click();
  await button(page, 'Edit captions').click();
  await expect(page.getByLabel('Text of this stop')).toHaveCSS('direction', 'rtl');
});
