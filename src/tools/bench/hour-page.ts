import type { Page } from 'playwright';
import { type Distribution, distributionOf } from '../../check/metrics/distribution.ts';
import { raft } from '../../protocols/raft/index.ts';
import { encodeLink } from '../../scenario/link.ts';
import { draw, randomBelow, streamKey } from '../../sim/random.ts';
import { seconds } from '../../sim/time.ts';
import { openPage, withBrowser } from './browser.ts';
import { benchScenario } from './scenario.ts';

/** The page's load time, memory and seek times for a one-hour run. */
export interface HourPageCost {
  /** From opening a link to the end of the run until that moment is displayed. */
  readonly arrivedInMilliseconds: number;
  /** The heap size after garbage collection, once every panel has processed the whole hour. */
  readonly heapBytes: number;
  /** Typed arrays, which lie outside the heap. */
  readonly arrayBytes: number;
  /** From the press of a key until the page has drawn the moment, in milliseconds. */
  readonly seek: Distribution;
}

const HOUR_SECONDS = 3_600;
const SEEKS = 60;
const BETWEEN_SEEKS_MILLISECONDS = 300;
const MOST_MILLISECONDS = 600_000;
/** The time allowed for the panels to process the simulated run. */
const SETTLING_MILLISECONDS = 60_000;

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

const measureSeeks = async (page: Page): Promise<Distribution> => {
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

/** Opens the end of one hour of five servers with a write every 100 ms, in headless Chromium. */
export const measureHourPage = async (folder: string): Promise<HourPageCost> => {
  const atMicros = seconds(HOUR_SECONDS);
  const scenario = benchScenario(5, 'writes', HOUR_SECONDS);
  const encoded = encodeLink({ scenario, atMicros, eventCount: null, revision: raft.revision }, []);
  if (encoded.kind === 'problem') throw new Error(encoded.problem.sentence);
  let cost: HourPageCost | null = null;
  await withBrowser(folder, async (browser, url) => {
    const page = await openPage(browser);
    const start = performance.now();
    await page.goto(url + encoded.hash);
    await page.getByText('End of the run').waitFor({ timeout: MOST_MILLISECONDS });
    const arrivedInMilliseconds = performance.now() - start;
    await page.getByRole('button', { name: 'Fit the whole run' }).click();
    await page.waitForTimeout(SETTLING_MILLISECONDS);
    const { usedSize, backingStorageSize = 0 } = await heapOf(page);
    const seek = await measureSeeks(page);
    cost = { arrivedInMilliseconds, heapBytes: usedSize, arrayBytes: backingStorageSize, seek };
  });
  if (cost === null) throw new Error('The page was not measured.');
  return cost;
};
