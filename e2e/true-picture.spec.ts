/* While the page loads it may show less than the whole picture, but never another picture. */
import { expect, type Page, test } from '@playwright/test';
import { openWithFirstFiles } from './first-files.ts';
import { buttonOf, captionOf } from './phases.ts';
import { waitUntilSettled } from './settled.ts';
import { slowDown } from './slow-down.ts';

/** A split vote in Raft, arranged by hand. */
const SPLIT_VOTE =
  '#/raft/s/2/B6_JnVZBDgIhDPyKX6AUIR5IvBiPfmI9EuPV-HensCautazslaRDmWE67Qlzuk_T7tZmTlOIyZJokYXS3MeBr_evRm8j06TknczGE2VlqmPwjPycV60lSWsI8xw-wjO60kESs_LLZ3ivqqde_XDGKHjPLg7ByxD6H54TQe8-b2Z-KbS9d34YjXMJEloKLYaYhtEoF_ezt7QFLeTCtTdls7oqtl93hZsuYqbDA38cvIMDxBs9Xw?t=1.508578';

test.use({ viewport: { width: 1366, height: 657 } });

/** Lists the different values that a function of the page has in its frames. Returns a function that reads the list. */
const recordFrames = async <Value>(
  page: Page,
  read: () => Value | null,
): Promise<() => Promise<Value[]>> => {
  await page.addInitScript(`{
    const values = (globalThis.frameValues = new Set());
    const record = () => {
      const value = (${read})();
      if (value !== null) values.add(JSON.stringify(value));
      requestAnimationFrame(record);
    };
    record();
  }`);
  return () => page.evaluate('[...frameValues].map((each) => JSON.parse(each))');
};

test('Follow a write shows no copy before its caption, on a cold load with a slow CPU', async ({
  page,
}) => {
  await slowDown(page, { cpuFactor: 6 });
  const frames = await recordFrames(page, () => ({
    caption: document.querySelector('[aria-label="Story"] p')?.textContent ?? '',
    copies: document.querySelectorAll('[data-node^="n"] [data-value="x=1"]').length,
  }));
  await page.goto('./', { waitUntil: 'commit' });
  await buttonOf(page, 'Follow a write').click({ timeout: 90_000 });
  await expect(captionOf(page)).toContainText('store x=1', { timeout: 180_000 });
  const shown = await frames();
  const copiesUnder = (words: RegExp): number[] =>
    shown.filter(({ caption }) => words.test(caption)).map(({ copies }) => copies);
  expect(copiesUnder(/asks n3 to write/)).toContain(0);
  // The leader's own copy comes with the request, whose arrival has the next caption.
  expect(Math.max(...copiesUnder(/asks n3 to write|Loading/))).toBeLessThanOrEqual(1);
  expect(copiesUnder(/n3 appends x=1/)).toContain(1);
  expect(copiesUnder(/store x=1/).at(-1)).toBeGreaterThan(1);
});

test('a link to a split vote shows no marks, and then the marks that stay', async ({ page }) => {
  const frames = await recordFrames(page, () => {
    const stage = document.querySelector('.Stage-stage:has([data-node])');
    const marks = stage?.querySelectorAll(
      ':is([class*=Quorum], [class*=Vote], [class*=Marks]) text',
    );
    return (
      stage && {
        marks: [...marks].map(({ textContent }) => textContent),
        isLoading: stage.textContent.includes('Loading…'),
      }
    );
  });
  const release = await openWithFirstFiles(page, SPLIT_VOTE);
  await slowDown(page);
  release();
  await waitUntilSettled(page);
  const [first, ...later] = await frames();
  expect(first).toEqual({ marks: [], isLoading: true });
  expect(later).toHaveLength(1);
  expect(later[0].marks.join(' ')).toMatch(
    /n1 counts 2 of the 3 needed.*n4 counts 2 of the 3 needed/,
  );
  expect(later[0].marks.join(' ')).not.toMatch(/Committed|in both/);
});

test('an early action waits for its captions, and goes on when they arrive', async ({ page }) => {
  const release = await openWithFirstFiles(page, '');
  await buttonOf(page, 'Follow a write').click();
  await expect(captionOf(page)).toContainText('Loading captions…');
  const clock = page.locator('time').first();
  const time = await clock.textContent();
  await expect(page.getByText('Still loading')).toBeVisible();
  await expect(clock).toHaveText(time!);
  release();
  await expect(captionOf(page)).toContainText('n3 appends x=1');
});

test('the cluster runs without its captions if they cannot be downloaded', async ({ page }) => {
  await page.route(/\/screen-/, (route) => route.abort());
  await page.goto('./');
  await expect(page.getByText('Part of Quorate failed to load')).toBeVisible();
  await page.getByRole('button', { name: /^Crash/ }).click();
  await expect(page.locator('.Stage-note')).toContainText('The captions could not be loaded');
  await expect(
    page.locator('[data-node]:not([data-node="n3"])').filter({ hasText: 'Leader' }),
  ).toBeVisible({ timeout: 90_000 });
  await expect(page.getByText(/Loading( captions)?…/)).toHaveCount(0);
});
