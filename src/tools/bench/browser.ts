import { type Browser, chromium, type Page } from 'playwright';
import { distributionOf, type SampleStatistics } from '../../check/metrics/distribution.ts';
import { serveFolder } from '../../cli/site/static-server.mjs';
import { browserFlags, findBrowser } from '../tooling/browser.mjs';
import {
  countPresented,
  type MessageMarkPlacement,
  type Presented,
  START_MARK,
} from './presented-frames.ts';
import { scriptPerFrame, type TraceEvent } from './trace.ts';

/** Serves builds and opens a browser for the duration of `use`, which gets the URL of each build. */
export const withSites = async (
  folders: readonly string[],
  use: (browser: Browser, urls: readonly string[]) => Promise<void>,
): Promise<void> => {
  const { executable } = await findBrowser();
  const browser = await chromium.launch({ executablePath: executable, args: browserFlags() });
  const servers: Awaited<ReturnType<typeof serveFolder>>[] = [];
  try {
    const port = Number(process.env['QUORATE_E2E_PORT'] ?? 4_273);
    for (const folder of folders) servers.push(await serveFolder({ folder, port, brotli: false }));
    await use(
      browser,
      servers.map(({ url }) => url),
    );
  } finally {
    await browser.close();
    for (const server of servers) await server.close();
  }
};

/** Serves one build and opens a browser for the duration of `use`. */
export const withBrowser = (
  folder: string,
  use: (browser: Browser, url: string) => Promise<void>,
): Promise<void> => withSites([folder], (browser, [url = '']) => use(browser, url));

/** Opens a page without the service worker, which would download the whole site during the measurement. */
export const openPage = (browser: Browser): Promise<Page> =>
  browser.newPage({ viewport: { width: 1_440, height: 900 }, serviceWorkers: 'block' });

/** Presses Play and Pause within one frame, so that a link stays at its moment after an action too. */
export const keepPaused = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'Play', exact: true }).evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });

/** The factors by which the CPU is slowed: not at all, and to about the speed of a cheap phone. */
export const CPU_SLOWDOWNS = [1, 4] as const;

/** Slows a page's main thread by a factor. Rasterising and compositing keep their speed. */
export const slowCpu = async (page: Page, factor: number): Promise<void> => {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: factor });
};

const TIMELINE = 'disabled-by-default-devtools.timeline';

/** Returns a page's trace while `meanwhile` runs, and its result. */
export const traceWhile = async <Found>(
  browser: Browser,
  page: Page,
  meanwhile: () => Promise<Found>,
  categories = ['devtools.timeline', TIMELINE],
): Promise<{ readonly traceEvents: readonly TraceEvent[]; readonly found: Found }> => {
  await browser.startTracing(page, { categories });
  const found = await meanwhile();
  const trace = await browser.stopTracing();
  // Chromium's own format: an object with the events under this key.
  const { traceEvents } = JSON.parse(trace.toString()) as {
    readonly traceEvents: readonly TraceEvent[];
  };
  return { traceEvents, found };
};

/** Returns the script time per frame while `meanwhile` runs, and its result. Throws if nothing was drawn. */
export const traceScript = async <Found>(
  browser: Browser,
  page: Page,
  meanwhile: () => Promise<Found>,
): Promise<{ readonly script: SampleStatistics; readonly found: Found }> => {
  const { found, traceEvents } = await traceWhile(browser, page, meanwhile);
  const script = distributionOf(scriptPerFrame(traceEvents));
  if (script === null) throw new Error('The page drew no frames while it was traced.');
  return { script, found };
};

/** Returns what a page presents in the time after it starts a script. `finish` returns the log of its messages' marks. */
export const tracePresented = async (
  browser: Browser,
  page: Page,
  millis: number,
  script = 'null',
  finish = async (): Promise<readonly MessageMarkPlacement[]> => [],
): Promise<Presented> => {
  const run = async (): Promise<readonly MessageMarkPlacement[]> => {
    await page.evaluate(`performance.mark('${START_MARK}'),
      Promise.all([new Promise((resolve) => setTimeout(resolve, ${millis})), ${script}])`);
    return finish();
  };
  const categories = [TIMELINE, `${TIMELINE}.frame`, 'blink.user_timing'];
  const { found, traceEvents } = await traceWhile(browser, page, run, categories);
  return countPresented(traceEvents, millis, found);
};

/** A page's frame rate and late frames. */
export interface FrameRate {
  readonly framesPerSecond: number;
  /**
   * The fraction of frames more than 25 ms after the previous one, meaning that one was dropped.
   */
  readonly lateShare: number;
}

/**
 * Starts counting animation frames. It is a string because compiled functions need helpers that the
 * page lacks.
 */
const beginCounting = `(() => {
  const start = performance.now();
  const count = { frames: 0, late: 0, start, last: start };
  globalThis.benchFrames = count;
  requestAnimationFrame(function tick() {
    if (globalThis.benchFrames !== count) return;
    const now = performance.now();
    count.frames += 1;
    if (now - count.last > 25) count.late += 1;
    count.last = now;
    requestAnimationFrame(tick);
  });
})()`;

const endCounting = `(() => {
  const { frames, late, start } = globalThis.benchFrames;
  delete globalThis.benchFrames;
  return {
    framesPerSecond: (frames * 1000) / (performance.now() - start),
    lateShare: late / frames,
  };
})()`;

/** Counts a page's animation frames during an action in which only scripts move anything. */
export const countFrames = async (
  page: Page,
  meanwhile: () => Promise<void>,
): Promise<FrameRate> => {
  await page.evaluate(beginCounting);
  await meanwhile();
  return page.evaluate<FrameRate>(endCounting);
};
