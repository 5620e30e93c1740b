import type { Page } from 'playwright';
import { openPage, withSites } from './browser.ts';
import type { BuiltSite } from './first-load.ts';
import { TEN_WRITES } from './response.ts';
import type { Results } from './turns.ts';

/** The number of pointer moves in a drag. */
export const DRAG_MOVES = 40;
const TURNS = 3;
const SETTLE_MILLIS = 2_500;
const NEXT_FRAME = 'new Promise(requestAnimationFrame)';

/** Presses the timeline and drags the playhead back and forth, a move per frame. The button stays down. */
export const dragPlayhead = async (
  page: Page,
  afterMove: () => Promise<unknown> = () => page.evaluate(NEXT_FRAME),
): Promise<void> => {
  const slider = page.getByRole('slider', { name: 'Position in the run' });
  const box = await slider.boundingBox();
  if (box === null) throw new Error('The timeline is not visible.');
  const start = Number(await slider.inputValue()) / 100;
  const moveTo = (share: number): Promise<void> =>
    page.mouse.move(box.x + share * box.width, box.y + box.height / 2);
  await moveTo(start);
  await page.mouse.down();
  for (let move = 1; move <= DRAG_MOVES; move++) {
    // The first write is about a quarter of the way to the playhead.
    await moveTo(start * (0.25 + 0.75 * Math.abs(1 - (2 * move) / DRAG_MOVES)));
    await afterMove();
  }
};

/** Measures the main thread's CPU time in a first and a second drag through ten writes. The sites take turns. */
export const measureDrag = async (sites: readonly BuiltSite[]): Promise<readonly Results[]> => {
  const results = sites.map(({ name }): Results => ({ name, figures: [], failures: [] }));
  await withSites(
    sites.map(({ folder }) => folder),
    async (browser, urls) => {
      for (let turn = 0; turn < TURNS; turn++)
        for (const [index, url] of urls.entries()) {
          const page = await openPage(browser);
          const devTools = await page.context().newCDPSession(page);
          await devTools.send('Performance.enable');
          const cpuMillis = async (): Promise<number> => {
            const { metrics } = await devTools.send('Performance.getMetrics');
            return 1_000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
          };
          await page.goto(url + TEN_WRITES, { waitUntil: 'networkidle' });
          for (const column of ['First drag', 'Second drag']) {
            await page.waitForTimeout(SETTLE_MILLIS);
            const before = await cpuMillis();
            await dragPlayhead(page);
            await page.mouse.up();
            const value = (await cpuMillis()) - before;
            results[index]?.figures.push({ row: 'raft, ten writes', column, unit: 'ms', value });
          }
          await page.close();
        }
    },
  );
  return results;
};
