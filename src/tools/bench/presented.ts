import type { Browser, Page } from 'playwright';
import { markdownTable } from '../../scenario/table.ts';
import { slowCpu, tracePresented, withSites } from './browser.ts';
import type { Site } from './first-load.ts';
import { LOG_PLACEMENTS, type Placement } from './presented-frames.ts';

/** A pattern of the label of a button or a menu's item to press, or milliseconds to wait. */
type Step = string | number;

interface Scene {
  readonly hash?: string;
  readonly before?: readonly Step[];
  readonly steps: readonly Step[];
  readonly millis: number;
}

const FREE_PLAY = '#/raft/free-play?t=1';
/** Presses the first item of a menu. */
const FIRST_ITEM = 'item:';

const FIRST_WRITE: Scene = { steps: ['^Write'], millis: 4_200 };
const SCENES: Readonly<Record<string, Scene>> = {
  'first write': FIRST_WRITE,
  'later write': { before: ['^Write', 14_000], steps: ['^Write'], millis: 4_200 },
  election: { steps: ['^Crash'], millis: 6_500 },
  partition: { steps: ['^Partition', FIRST_ITEM, 1_300, '^Write', 300, FIRST_ITEM], millis: 6_000 },
  dial: { before: ['^Partition', 'item:^Slow network', 1_500], steps: ['^Write'], millis: 5_000 },
  starter: { ...FIRST_WRITE, hash: '#/write' },
  pair: { hash: '#/pair/who-answers?t=1', steps: ['^Play$'], millis: 6_500 },
};

/** Each click's target, and the time that its result takes. */
const CLICKS = {
  Write: ['[role=toolbar] button:has-text("Write")', 4_000],
  Crash: ['[role=toolbar] button:has-text("Crash")', 4_000],
  'a menu': ['[role=toolbar] button:has-text("Partition")', 1_000],
  Partition: ['[role=menuitem]', 3_000],
  'a server': ['[data-node="n2"] circle', 1_000],
  Pause: ['[aria-label="Time"] button[aria-label="Pause"]', 1_000],
} as const;

const ROUNDS = 5;
/** Processors differ, so the CPU is slowed until the last site presents no more frames than this in a first write. */
const CALIBRATION = { framesPerSecond: 30, least: 4, most: 16 } as const;

/** Returns a script that takes steps. Its clicks come from within the page, so that they wait for no frame. */
const scriptOf = (steps: readonly Step[]): string => `(async () => {
  const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
  const find = (step) =>
    [...document.querySelectorAll(step.startsWith('item:') ? '[role^=menuitem]' : '#root button')].find(
      (each) => new RegExp(step.replace('item:', '')).test((each.ariaLabel ?? each.textContent).trim()),
    );
  for (const step of ${JSON.stringify(steps)}) {
    for (let tries = 0; typeof step === 'string' && !find(step) && tries < 200; tries++) await sleep(50);
    if (typeof step === 'string') find(step).click();
    else await sleep(step);
  }
})()`;

const withPage = async <Found>(
  browser: Browser,
  url: string,
  use: (page: Page) => Promise<Found>,
): Promise<Found> => {
  const viewport = { width: 1_366, height: 768 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  try {
    await page.goto(url, { waitUntil: 'networkidle' });
    await page.waitForTimeout(1_000);
    return await use(page);
  } finally {
    await page.close();
  }
};

type Figures = Readonly<Record<string, number>>;

const measureScene = (
  browser: Browser,
  url: string,
  scene: Scene,
  slowdown: number,
): Promise<Figures> =>
  withPage(browser, url + (scene.hash ?? FREE_PLAY), async (page) => {
    await page.evaluate(scriptOf(scene.before ?? []));
    await page.evaluate(LOG_PLACEMENTS);
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');
    const readSeconds = async (name: string): Promise<number> =>
      (await session.send('Performance.getMetrics')).metrics.find((each) => each.name === name)
        ?.value ?? 0;
    await slowCpu(page, slowdown);
    const [busyBefore, start] = [await readSeconds('TaskDuration'), await readSeconds('Timestamp')];
    let busyShare = 0;
    const presented = await tracePresented(
      browser,
      page,
      scene.millis,
      scriptOf(scene.steps),
      async () => {
        busyShare =
          ((await readSeconds('TaskDuration')) - busyBefore) /
          ((await readSeconds('Timestamp')) - start);
        return page.evaluate<Placement[]>('placements');
      },
    );
    return {
      'frames/s': presented.framesPerSecond,
      'stills, %': 100 * presented.stillShare,
      'frames/s that move a message': presented.movingFramesPerSecond,
      'main thread, %': 100 * busyShare,
    };
  });

/** Returns the milliseconds from each real click to its paint, by Event Timing, which reports none below 16. */
const measureClicks = (browser: Browser, url: string, slowdown: number): Promise<Figures> =>
  withPage(browser, url + FREE_PLAY, async (page) => {
    await page.evaluate(`globalThis.durations = [];
      new PerformanceObserver((list) => {
        for (const each of list.getEntries()) if (each.interactionId) durations.push(each.duration);
      }).observe({ type: 'event', durationThreshold: 16 })`);
    await slowCpu(page, slowdown);
    const figures: Record<string, number> = {};
    for (const [name, [selector, millis]] of Object.entries(CLICKS)) {
      await page.locator(selector).first().hover({ force: true });
      await page.waitForTimeout(300);
      await page.mouse.down();
      await page.waitForTimeout(80);
      await page.mouse.up();
      await page.waitForTimeout(millis);
      figures[`${name}, ms`] = await page.evaluate<number>('Math.max(16, ...durations.splice(0))');
    }
    return figures;
  });

const calibrate = async (browser: Browser, url: string): Promise<number> => {
  for (let slowdown: number = CALIBRATION.least; slowdown < CALIBRATION.most; slowdown++) {
    const figures = await measureScene(browser, url, FIRST_WRITE, slowdown);
    if ((figures['frames/s'] ?? 0) <= CALIBRATION.framesPerSecond) return slowdown;
  }
  return CALIBRATION.most;
};

const formatRounds = (values: readonly number[]): string => {
  const sorted = values.map(Math.round).sort((one, other) => one - other);
  return `${sorted[sorted.length >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
};

/** Returns the rows of one case. The sites take turns, in the opposite order in every second round. */
const measureInRounds = async (
  name: string,
  urls: readonly string[],
  measure: (url: string) => Promise<Figures>,
): Promise<readonly string[][]> => {
  const rounds: (readonly [string, Figures])[] = [];
  for (let round = 0; round < ROUNDS; round++)
    for (const url of round % 2 === 0 ? urls : urls.toReversed())
      rounds.push([url, await measure(url)]);
  return Object.keys(rounds[0]?.[1] ?? {}).map((figure) => [
    `${name}: ${figure}`,
    ...urls.map((url) =>
      formatRounds(
        rounds.flatMap(([each, figures]) => (each === url ? (figures[figure] ?? []) : [])),
      ),
    ),
  ]);
};

/**
 * Measures what Raft's free play presents, and how soon a click is painted, and prints a table for each case whose
 * name starts with `prefix`, such as `slowed election` or `unslowed`.
 */
export const measurePresented = (
  sites: readonly Site[],
  prefix: string,
  print: (table: string) => void,
): Promise<void> =>
  withSites(
    sites.map(({ folder }) => folder),
    async (browser, urls) => {
      const isSlowed = !prefix.startsWith('un');
      const slowed =
        isSlowed && urls.length > 1
          ? await calibrate(browser, urls.at(-1) ?? '')
          : CALIBRATION.least;
      for (const [speed, slowdown] of Object.entries({ slowed, unslowed: 1 })) {
        const cases = [
          ...Object.entries(SCENES).map(
            ([name, scene]) =>
              [name, (url: string) => measureScene(browser, url, scene, slowdown)] as const,
          ),
          ['clicks', (url: string) => measureClicks(browser, url, slowdown)] as const,
        ];
        for (const [name, measure] of cases.filter(([each]) =>
          `${speed} ${each}`.startsWith(prefix),
        )) {
          const head = [
            `CPU slowed ${slowdown} times, median and range`,
            ...sites.map((site) => site.name),
          ];
          print(markdownTable(head, await measureInRounds(name, urls, measure)));
        }
      }
    },
  );
