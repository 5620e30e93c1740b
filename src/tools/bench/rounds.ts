import type { Browser, Page } from 'playwright';

/** The results of one visit, by their names. */
export type VisitMeasurements = Readonly<Record<string, number>>;

/** Opens an address in a laptop's window, and lets it finish loading before `use`. */
export const withPage = async <Found>(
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

const formatRounds = (values: readonly number[]): string => {
  const sorted = values.map(Math.round).sort((one, other) => one - other);
  return `${sorted[sorted.length >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
};

/** Returns a row for each figure, with each site's median and range. The sites take turns, in the opposite order in every second round. */
export const measureInRounds = async (
  count: number,
  urls: readonly string[],
  measure: (url: string) => Promise<VisitMeasurements>,
): Promise<readonly string[][]> => {
  const rounds: (readonly [string, VisitMeasurements])[] = [];
  for (let round = 0; round < count; round++)
    for (const url of round % 2 === 0 ? urls : urls.toReversed())
      rounds.push([url, await measure(url)]);
  return Object.keys(rounds[0]?.[1] ?? {}).map((figure) => [
    figure,
    ...urls.map((url) =>
      formatRounds(
        rounds.flatMap(([each, figures]) => (each === url ? (figures[figure] ?? []) : [])),
      ),
    ),
  ]);
};
