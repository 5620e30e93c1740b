import type { Browser, Page } from 'playwright';
import { distributionOf, type SampleStatistics } from '../../check/metrics/distribution.ts';
import { raft } from '../../protocols/raft/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { draw, randomBelow, streamKey } from '../../sim/data/random.ts';
import { seconds } from '../../sim/data/time.ts';
import { CPU_SLOWDOWNS, openPage, slowCpu, withBrowser } from './browser.ts';
import { benchScenario } from './scenario.ts';

/** The page's load time and seek times for a one-hour run, at one CPU speed. */
export interface HourPageTimes {
  /** The factor by which the CPU was slowed. */
  readonly slowdown: number;
  /** From opening a link to the end of the run until that moment is displayed. */
  readonly arrivedInMilliseconds: number;
  /** From the press of a key until the page has drawn the moment, in milliseconds. */
  readonly seek: SampleStatistics;
}

/** The page's times and memory for a one-hour run. */
export interface HourPageCost {
  readonly times: readonly HourPageTimes[];
  /** The heap size after garbage collection, once every panel has processed the whole hour. */
  readonly heapBytes: number;
  /** Typed arrays, which lie outside the heap. */
  readonly arrayBytes: number;
}

const HOUR_SECONDS = 3_600;
const SEEKS = 60;
const BETWEEN_SEEKS_MILLISECONDS = 300;
const MOST_MILLISECONDS = 600_000;
/** The longest wait for the panels to process the simulated run. */
const MOST_SETTLING_SECONDS = 600;
/** A page that runs less script than this in a second has finished its background work. */
const IDLE_SCRIPT_SECONDS = 0.05;

interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize?: number;
}

const heapOf = async (page: Page): Promise<HeapUsage> => {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const usage = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usage;
};

/**
 * Presses a key on the diagram's playhead and waits until the next frame is drawn. It is a string
 * because compiled functions need helpers that the page lacks.
 */
const press = (key: string): string => `new Promise((resolve) => {
  const line = document.querySelector('[role="slider"][aria-label="Moment shown"]');
  const start = performance.now();
  line.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}', bubbles: true, cancelable: true }));
  requestAnimationFrame(() => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(performance.now() - start);
    port2.postMessage(null);
  });
})`;

/** With the whole hour visible, these keys move by six minutes, by 36 seconds, or to either end. */
const keys = ['PageUp', 'PageDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End', 'PageUp'] as const;

const measureSeeks = async (page: Page): Promise<SampleStatistics> => {
  const random = streamKey(3, 'keys');
  const times: number[] = [];
  for (let count = 0; count < SEEKS; count++) {
    const key = keys[randomBelow(draw(random, count), keys.length)] ?? 'Home';
    times.push(await page.evaluate<number>(press(key)));
    await page.waitForTimeout(BETWEEN_SEEKS_MILLISECONDS);
  }
  const found = distributionOf(times);
  if (found === null) throw new Error('Nothing was sought.');
  return found;
};

/** Promises the time of the frame that says "End of the run". Polling from outside would add up to half a second. */
const noteArrival = `globalThis.benchArrival = new Promise((resolve, reject) => {
  setTimeout(() => reject(new Error('The page did not reach the end of the run.')), ${MOST_MILLISECONDS});
  new MutationObserver((_, observer) => {
    if (!document.querySelector('section[aria-label="Time"]')?.textContent.includes('End of the run')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
  }).observe(document, { subtree: true, childList: true });
})`;

/** Opens a link to the end of a run. Returns the page, and the time from navigation to arrival. */
const openEnd = async (browser: Browser, url: string, slowdown: number) => {
  const page = await openPage(browser);
  await page.addInitScript(noteArrival);
  await slowCpu(page, slowdown);
  await page.goto(url);
  return { page, arrivedInMilliseconds: await page.evaluate<number>('globalThis.benchArrival') };
};

/** Waits until the page has read its history in the background. Its heap grows until then. */
const settle = async (page: Page): Promise<void> => {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  let before = 0;
  for (let second = 0; second < MOST_SETTLING_SECONDS; second++) {
    await page.waitForTimeout(1_000);
    const { metrics } = await session.send('Performance.getMetrics');
    const total = metrics.find(({ name }) => name === 'ScriptDuration')?.value ?? 0;
    if (total - before < IDLE_SCRIPT_SECONDS) return session.detach();
    before = total;
  }
  throw new Error('The page did not finish reading its history.');
};

const hourHash = (): string => {
  const atMicros = seconds(HOUR_SECONDS);
  const scenario = benchScenario(5, 'writes', HOUR_SECONDS);
  const encoded = encodeLink({ scenario, atMicros, eventCount: null, revision: raft.revision }, []);
  if (encoded.kind === 'problem') throw new Error(encoded.problem.sentence);
  return encoded.hash;
};

type PageMemory = Omit<HourPageCost, 'times'>;

const readHistory = async (page: Page): Promise<PageMemory> => {
  await page.getByRole('button', { name: 'Whole run', exact: true }).click();
  await page.getByRole('tab', { name: 'Space-time' }).click();
  await page.getByRole('button', { name: 'Fit the whole run' }).click();
  await settle(page);
  const { usedSize, backingStorageSize = 0 } = await heapOf(page);
  return { heapBytes: usedSize, arrayBytes: backingStorageSize };
};

/** Measures only the memory of the hour's page. */
export const measureHourMemory = async (browser: Browser, url: string): Promise<PageMemory> => {
  const { page } = await openEnd(browser, url + hourHash(), 1);
  return readHistory(page).finally(() => page.close());
};

/**
 * Opens the end of one hour of five servers with a write every 100 ms, in headless Chromium. Each CPU
 * speed opens the link afresh, but all seek in one page, which has read its history at full speed.
 */
export const measureHourPage = async (folder: string): Promise<HourPageCost> => {
  let cost: HourPageCost | null = null;
  await withBrowser(folder, async (browser, url) => {
    const [fullSpeed, slowed] = CPU_SLOWDOWNS;
    const slow = await openEnd(browser, url + hourHash(), slowed);
    await slow.page.close();
    const { page, arrivedInMilliseconds } = await openEnd(browser, url + hourHash(), fullSpeed);
    const memory = await readHistory(page);
    const seek = await measureSeeks(page);
    await slowCpu(page, slowed);
    const times = [
      { slowdown: fullSpeed, arrivedInMilliseconds, seek },
      {
        slowdown: slowed,
        arrivedInMilliseconds: slow.arrivedInMilliseconds,
        seek: await measureSeeks(page),
      },
    ];
    cost = { times, ...memory };
  });
  if (cost === null) throw new Error('The page was not measured.');
  return cost;
};
