import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

test('Follow a write tells the replication and its reason, and Start again offers it anew', async ({
  page,
}) => {
  await page.goto('./');
  await expect(buttonOf(page, 'Follow a write')).toBeVisible();
  await page.evaluate(() => {
    const captions = new Set<string | null | undefined>();
    new MutationObserver(() =>
      captions.add(document.querySelector('[aria-label="Story"] p')?.textContent),
    ).observe(document.body, { subtree: true, childList: true, characterData: true });
    Object.assign(window, { captions });
  });
  await buttonOf(page, 'Follow a write').click();
  await expect(captionOf(page)).toContainText('x=1 is committed', { timeout: 180_000 });
  expect(await page.evaluate('[...captions].join(" ")')).toMatch(
    /n3 appends x=1.* store x=1.* n3 commits x=1.* 3 of 5 are enough/,
  );
  await buttonOf(page, 'Start again').click();
  await expect(buttonOf(page, 'Follow a write')).toBeVisible();
  await expect(page.getByRole('tab', { name: 'Try this' })).toHaveAttribute(
    'aria-selected',
    'true',
  );
});
