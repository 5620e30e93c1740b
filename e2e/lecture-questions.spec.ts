import { courseAddress } from '../src/course/address.ts';
import { parseCourse } from '../src/course/course-text.ts';
import { seriousAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

const LECTURE = `# Course: Distances
- zab/free-play?try=read-in-tokyo
- primary-backup/free-play?try=wait-for-none-a-majority-or-all
- raft/free-play?try=lose-one-of-two-regions
`;

const ITEMS = [
  ['The old value', ['serves the read', /took \d+ ms and was stale/]],
  ['Yes: every majority', ['c2 asks', 'was acknowledged', 'heals', /took \d+ ms and survived/]],
  [
    'No: two of five',
    ['is committed', 'Virginia goes down', 'no leader', 'c2 asks', /took \d+ ms/],
  ],
] as const;

test('an exported lecture asks, runs and marks the questions on regions by Page Down', async ({
  page,
}, info) => {
  test.slow();
  await page.goto(`./${courseAddress(parseCourse(LECTURE))}`);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download as HTML' }).click();
  await (await download).saveAs(info.outputPath('lecture.html'));
  await openOffline(page, info.outputPath('lecture.html'));
  const region = (name: string) => page.getByRole('region', { name, exact: true });
  for (const [index, [option, captions]] of ITEMS.entries()) {
    await expect(region('Question')).toBeVisible();
    await expect(page.locator('[data-heading]')).toHaveCount(0);
    const marked = region('Answer').locator('[data-correct="true"]');
    for (const text of captions) {
      await expect(marked).toHaveCount(0);
      await page.keyboard.press('PageDown');
      await expect(region('Story').locator('[aria-busy="false"]')).toContainText(text);
    }
    await expect(marked).toContainText(option);
    if (index === 0) expect(await seriousAxeViolations(page)).toEqual([]);
    await region('Answer').getByRole('button').click();
    await expect(page.getByRole('toolbar', { name: 'Tools' })).toBeVisible();
    await page.keyboard.press('PageDown');
  }
});
