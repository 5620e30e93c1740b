/* Measures what it costs to follow a run in its code: the same run with the code closed, and with it open. */
import type { Browser } from 'playwright';
import { markdownTable } from '../../scenario/table.ts';
import { slowCpu } from './browser.ts';
import type { BuiltSite } from './first-load.ts';
import { measureScene, type PresentedOptions, scriptOf, withSlowdown } from './presented.ts';
import { measureInRounds, type VisitMeasurements, withPage } from './rounds.ts';

/** Short machines with five servers and with three. */
const MACHINES = ['raft-election', 'raft'] as const;
/** The buttons to press on a page that opens with its code, by the column's title. */
const COLUMNS: Readonly<Record<string, readonly string[]>> = {
  'code closed': ['^Close Code$'],
  'code open': [],
};
const PLAYED_MILLIS = 8_000;
const NEXT_PRESSES = 6;

/** Presses Next, and returns the milliseconds until its caption is painted and nothing is pending. */
const PRESS_NEXT = `(async () => {
  const caption = () => document.querySelector('[data-spoken] p').textContent;
  const [before, start] = [caption(), performance.now()];
  document.querySelector('[data-main-action]').click();
  const isBusy = () => caption() === before || document.documentElement.dataset.pending !== '0';
  while (isBusy() && performance.now() - start < 10000) await new Promise(requestAnimationFrame);
  if (isBusy()) throw new Error('Next did not lead to a new caption.');
  await scheduler.postTask(() => {}, { priority: 'user-blocking' });
  const millis = performance.now() - start;
  await new Promise((resolve) => setTimeout(resolve, 500));
  return millis;
})()`;

/** Times Next after a crash of the leader. With reduced motion Next jumps to its stop, so no animation is timed. */
const measureNext = (
  browser: Browser,
  url: string,
  before: readonly string[],
  slowdown: number,
): Promise<VisitMeasurements> =>
  withPage(browser, url, async (page) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.evaluate(scriptOf([...before, 1_000, '^Crash', 1_000]));
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const readBusyMillis = async (): Promise<number> => {
      const { metrics } = await session.send('Performance.getMetrics');
      return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
    };
    await slowCpu(page, slowdown);
    const busyBefore = await readBusyMillis();
    let totalMillis = 0;
    for (let press = 0; press < NEXT_PRESSES; press++)
      totalMillis += await page.evaluate<number>(PRESS_NEXT);
    return {
      'until the caption is painted, ms': totalMillis / NEXT_PRESSES,
      'main thread’s CPU time, ms': ((await readBusyMillis()) - busyBefore) / NEXT_PRESSES,
    };
  });

/** Measures Play and Next in short machines, and prints a table for each case and site. */
export const measureOpenCode = (
  sites: readonly BuiltSite[],
  { prefix, rounds, slowdown: given }: PresentedOptions,
  print: (table: string) => void,
): Promise<void> =>
  withSlowdown(sites, given, async (browser, urls, slowdown) => {
    const cases = MACHINES.flatMap((machine) => {
      const hash = `#/write?open=${machine}`;
      const play = (url: string, before: readonly string[]): Promise<VisitMeasurements> => {
        const scene = {
          hash,
          before: [...before, 1_000],
          steps: ['^Crash'],
          millis: PLAYED_MILLIS,
        };
        return measureScene(browser, url, scene, slowdown);
      };
      const next = (url: string, before: readonly string[]): Promise<VisitMeasurements> =>
        measureNext(browser, url + hash, before, slowdown);
      return [[`Play in ${machine}`, play] as const, [`Next in ${machine}`, next] as const];
    }).filter(([name]) => name.startsWith(prefix));
    const columns = Object.keys(COLUMNS);
    for (const [index, url] of urls.entries()) {
      if (sites.length > 1) print(`${sites[index]?.name}:\n`);
      for (const [name, measure] of cases) {
        const rows = await measureInRounds(rounds, columns, (each) =>
          measure(url, COLUMNS[each] ?? []),
        );
        print(
          markdownTable(
            [`${name}, CPU slowed ${slowdown} times: median and range`, ...columns],
            rows,
          ),
        );
      }
    }
  });
