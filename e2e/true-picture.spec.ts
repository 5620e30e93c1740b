/* While the page loads it may show less than the whole picture, but never another picture. */
import { expect, type Page, test } from '@playwright/test';
import { buttonOf, captionOf } from './phases.ts';
import { slowDown } from './slow-down.ts';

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
