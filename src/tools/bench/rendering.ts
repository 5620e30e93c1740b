import type { Browser } from 'playwright';
import { openPage, traceWhile, withSites } from './browser.ts';
import type { BuiltSite } from './first-load.ts';
import { countRendering, type RenderingCounts } from './trace.ts';
import type { Results } from './turns.ts';

/** A number plays that many milliseconds. A string clicks the button whose name begins so, or with `?` may find none. */
type Step = number | string;

const MENU_ITEM = 'the first menu item';

/** The scenes of each address, in the order in which they are played. */
const VISITS: Readonly<Record<string, Readonly<Record<string, readonly Step[]>>>> = {
  '#/raft/free-play?t=1': {
    write: ['Write', 50, '?Play', 4_200],
    // Play explains the first write, which must end before the crash.
    explanation: [7_300],
    ending: [1_600],
    election: ['Crash', 6_500],
    // The same holds for the first election and the partition.
    leader: [4_000],
    partition: [
      'Restart',
      200,
      'Partition',
      MENU_ITEM,
      1_300,
      'Write',
      300,
      `?${MENU_ITEM}`,
      4_000,
    ],
  },
  '#/pair/who-answers?t=1': { pair: ['?Play', 6_500] },
};

/** About the rate of a device that is four times slower. */
const FRAME_MILLIS = 1_000 / 12;

/**
 * Defines `playSteps`. From its first call, the page's clock, frames and timers advance only by whole frames, so that
 * the page draws the same moments however busy the machine is. It is a string because compiled functions need helpers
 * that the page lacks.
 */
const lockClock = `{
  const [requestFrame, cancelFrame, setTimer, clearTimer] = [
    requestAnimationFrame, cancelAnimationFrame, setTimeout, clearTimeout,
  ].map((each) => each.bind(window));
  const realNow = performance.now.bind(performance);
  const [frames, timers] = [new Map(), new Map()];
  let now = null;
  let lastId = 1e6;
  performance.now = () => now ?? realNow();
  window.requestAnimationFrame = (callback) =>
    now === null ? requestFrame(callback) : (frames.set(++lastId, callback), lastId);
  window.cancelAnimationFrame = (id) => frames.delete(id) || cancelFrame(id);
  window.setTimeout = (callback, millis = 0) =>
    now === null || millis < 10
      ? setTimer(callback, millis)
      : (timers.set(++lastId, { callback, at: now + millis }), lastId);
  window.clearTimeout = (id) => timers.delete(id) || clearTimer(id);
  const rest = async () => {
    await new Promise((done) => requestIdleCallback(done, { timeout: 500 }));
    for (let tries = 0; tries < 40 && document.documentElement.dataset.pending !== '0'; tries++)
      await new Promise((done) => setTimer(done, 50));
  };
  const playFrame = async () => {
    await new Promise(requestFrame);
    now += ${FRAME_MILLIS};
    for (const [id, callback] of [...frames]) if (frames.delete(id)) callback(now);
    await rest();
    for (const [id, { at, callback }] of [...timers]) if (at <= now && timers.delete(id)) callback();
    await rest();
  };
  const findButton = (name) =>
    name === '${MENU_ITEM}'
      ? document.querySelector('[role^=menuitem]')
      : [...document.querySelectorAll('#root button')].find((each) =>
          (each.ariaLabel ?? each.textContent).trim().startsWith(name));
  window.playSteps = async (steps) => {
    now ??= realNow();
    for (const step of steps) {
      if (typeof step === 'number') {
        for (let millis = 0; millis < step; millis += ${FRAME_MILLIS}) await playFrame();
        continue;
      }
      const name = step.replace('?', '');
      for (let tries = 0; name === step && !findButton(name); tries++) {
        if (tries > 100) throw new Error('The page has no button ' + name);
        await playFrame();
      }
      findButton(name)?.click();
      await rest();
    }
  };
}`;

const LOADED = 'html[data-pending="0"][data-prefetching="0"] #root [data-node]';

/** Longer than a sleeping frame loop waits, so that it has woken on the locked clock. */
const WAKING_MILLIS = 1_000;

/** Plays a write, an election, a partition and a pair, and counts the browser's work in each. */
export const countScenes = async (
  browser: Browser,
  url: string,
): Promise<Readonly<Record<string, RenderingCounts>>> => {
  const counts: Record<string, RenderingCounts> = {};
  for (const [hash, scenes] of Object.entries(VISITS)) {
    const page = await openPage(browser);
    const play = (steps: readonly Step[]) => page.evaluate(`playSteps(${JSON.stringify(steps)})`);
    await page.addInitScript(lockClock);
    await page.goto(url + hash, { waitUntil: 'networkidle' });
    await page.waitForSelector(LOADED, { timeout: 120_000 });
    // CSS transitions follow real time, so they would last for more frames on an idle machine.
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Animation.setPlaybackRate', { playbackRate: 1_000 });
    await play([]);
    await page.waitForTimeout(WAKING_MILLIS);
    for (const [scene, steps] of Object.entries(scenes))
      counts[scene] = countRendering(
        (await traceWhile(browser, page, () => play(steps))).traceEvents,
      );
    await page.close();
  }
  return counts;
};

const COLUMNS = {
  restyled: 'Restyled elements',
  forcedLayouts: 'Forced layouts',
  paints: 'Paints',
} as const;

/** Counts those scenes in each site. */
export const measureRendering = async (
  sites: readonly BuiltSite[],
): Promise<readonly Results[]> => {
  const results = sites.map(({ name }): Results => ({ name, figures: [], failures: [] }));
  await withSites(
    sites.map(({ folder }) => folder),
    async (browser, urls) => {
      for (const [index, url] of urls.entries())
        for (const [row, counts] of Object.entries(await countScenes(browser, url)))
          for (const name of ['restyled', 'forcedLayouts', 'paints'] as const)
            results[index]?.figures.push({
              row,
              column: COLUMNS[name],
              unit: 'count',
              value: counts[name],
            });
    },
  );
  return results;
};
