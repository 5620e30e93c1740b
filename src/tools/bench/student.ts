import type { Browser } from 'playwright';
import { CPU_SLOWDOWNS, withSites } from './browser.ts';
import { figuresOf } from './case.ts';
import { hundredLinks } from './drawing.ts';
import { type BuiltSite, measureLoad, transferredBytes } from './first-load.ts';
import { measureHourMemory } from './hour-page.ts';
import { measureNext, measurePlay } from './motion.ts';
import type { Results } from './turns.ts';

/** A served site and its figures so far. */
type Entrant = Results & { readonly url: string };

/** Raft is preloaded with the page, and other protocols are not. */
const STORY_LINKS = ['#/raft/figure-8', '#/two-phase-commit/coordinator-dies'];
const LOAD_TURNS = 3;
const [FULL_SPEED, SLOWED] = CPU_SLOWDOWNS;
const SLOWED_RATE = `frames/s, slowed ${SLOWED} times`;

const measureLinks = async (browser: Browser, entrants: readonly Entrant[]): Promise<void> => {
  for (const hash of STORY_LINKS)
    for (let turn = 0; turn < LOAD_TURNS; turn++)
      for (const { figures, url } of entrants) {
        const visit = { name: hash, hash, selector: '#root [data-node="n1"]' };
        const load = await measureLoad(browser, url, visit);
        figures.push(
          ...figuresOf(hash, {
            drawn: [load.millis, 'ms'],
            requested: [transferredBytes(load), 'bytes'],
          }),
        );
      }
};

const measureMotion = async (browser: Browser, entrants: readonly Entrant[]): Promise<void> => {
  for (const { failures, figures, name, url } of entrants) {
    const full = await measureNext(browser, url, FULL_SPEED);
    const slowed = full === null ? null : await measureNext(browser, url, SLOWED);
    if (full === null || slowed === null)
      failures.push(`${name} has no States tab beside the stage.`);
    else
      figures.push(
        ...figuresOf('Next with States open', {
          'frames/s': [full, 'per second'],
          [SLOWED_RATE]: [slowed, 'per second'],
        }),
      );
  }
  for (const { hash, name } of await hundredLinks())
    for (const { figures, url } of entrants) {
      const rate = await measurePlay(browser, url + hash, SLOWED);
      figures.push(...figuresOf(name, { [SLOWED_RATE]: [rate, 'per second'] }));
    }
};

const measureMemory = async (browser: Browser, { figures, url }: Entrant): Promise<void> => {
  const { arrayBytes, heapBytes } = await measureHourMemory(browser, url);
  figures.push(
    ...figuresOf('One hour', { heap: [heapBytes, 'bytes'], 'typed arrays': [arrayBytes, 'bytes'] }),
  );
};

/** Measures a story link's first drawing, the frame rates on a slow CPU and the hour's memory. The sites take turns. */
export const measureStudent = async (sites: readonly BuiltSite[]): Promise<readonly Results[]> => {
  let entrants: readonly Entrant[] = [];
  await withSites(
    sites.map(({ folder }) => folder),
    async (browser, urls) => {
      entrants = sites.map(({ name }, index) => ({
        name,
        url: urls[index] ?? '',
        figures: [],
        failures: [],
      }));
      await measureLinks(browser, entrants);
      await measureMotion(browser, entrants);
      // Memory does not depend on speed, so the sites can share the machine.
      await Promise.all(entrants.map((entrant) => measureMemory(browser, entrant)));
    },
  );
  return entrants;
};
