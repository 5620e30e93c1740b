import type { Browser, Locator, Page } from 'playwright';
import { CPU_SLOWDOWNS, keepPaused, openPage, slowCpu, traceWhile, withSites } from './browser.ts';
import type { BenchmarkFigure } from './case.ts';
import type { BuiltSite } from './first-load.ts';
import { longestTaskMillis } from './trace.ts';
import type { Results } from './turns.ts';

const PROTOCOLS = [
  'raft',
  'paxos',
  'multi-paxos',
  'two-phase-commit',
  'primary-backup',
  'pbft',
  'dynamo',
  'zab',
];
/** Raft's free play after ten writes. */
export const TEN_WRITES =
  '#/s/2/sfQMtdfLDcMwCAbgVToC5hFggW6Se9V7dy-JL7EiEykKV1_8CdBvkzXm_V3X16dnTu8Q46xFw1u44Q4HtN9_-fT2Yt4tyeMDHeqxyA108ebFgkiYuSBKpMLFgrh2LkBU5eoucCYgQLJqgaQCg6Yx_6WCWELmAhZSoWKBZgIhEK-eRMsEC4h55FGpwFOBAXl5IsFIOCX5vo30aIz_KP7-?t=1.754483';
const [, SLOWED] = CPU_SLOWDOWNS;
/** Long enough for everything that a click causes: the lookahead, the side view and the new address. */
const SETTLE_MILLIS = 2_500;

const measureClick = async (
  browser: Browser,
  page: Page,
  button: Locator,
  awaited = 'body',
): Promise<number> => {
  await button.hover();
  const { traceEvents } = await traceWhile(browser, page, async () => {
    await page.mouse.down();
    await page.mouse.up();
    await page.waitForSelector(awaited);
    await page.waitForTimeout(SETTLE_MILLIS);
  });
  return longestTaskMillis(traceEvents);
};

const measureProtocol = async (
  browser: Browser,
  url: string,
  row: string,
): Promise<readonly BenchmarkFigure[]> => {
  const page = await openPage(browser);
  await page.goto(`${url}#/${row}/free-play?t=1`, { waitUntil: 'networkidle' });
  await keepPaused(page);
  const buttons = page.getByRole('toolbar', { name: 'Tools' }).getByRole('button');
  await page.waitForTimeout(SETTLE_MILLIS);
  await slowCpu(page, SLOWED);
  const figures: BenchmarkFigure[] = [];
  for (const [column, button] of Object.entries({
    Write: buttons.first(),
    Crash: buttons.filter({ hasText: /^Crash/ }),
  }))
    figures.push({ row, column, unit: 'ms', value: await measureClick(browser, page, button) });
  await page.close();
  return figures;
};

const measureResize = async (browser: Browser, url: string): Promise<BenchmarkFigure> => {
  const page = await openPage(browser);
  await page.goto(url + TEN_WRITES, { waitUntil: 'networkidle' });
  await page.getByRole('button', { name: /^Setup/ }).press('Enter');
  await page.waitForTimeout(SETTLE_MILLIS);
  await slowCpu(page, SLOWED);
  const value = await measureClick(
    browser,
    page,
    page.getByRole('button', { name: '7', exact: true }),
    '[data-node="n7"]',
  );
  await page.close();
  return { row: 'raft, ten writes', column: 'Size', unit: 'ms', value };
};

/** Measures the longest task after a page's first Write, and after the Crash that follows, and of a change of size. The sites take turns. */
export const measureResponse = async (sites: readonly BuiltSite[]): Promise<readonly Results[]> => {
  const results = sites.map(({ name }): Results => ({ name, figures: [], failures: [] }));
  await withSites(
    sites.map(({ folder }) => folder),
    async (browser, urls) => {
      for (const id of PROTOCOLS)
        for (const [index, url] of urls.entries())
          results[index]?.figures.push(...(await measureProtocol(browser, url, id)));
      for (const [index, url] of urls.entries())
        results[index]?.figures.push(await measureResize(browser, url));
    },
  );
  return results;
};
