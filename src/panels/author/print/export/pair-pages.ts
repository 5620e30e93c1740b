import { loadGuide } from '../../../../narration/index.ts';
import {
  type ActionRow,
  compareActions,
  listActions,
  nameClusters,
  tourOf,
  withRepair,
} from '../../../../narration/pairs.ts';
import type { Partner } from '../../../../scenario/links/partner-link.ts';
import { beginningOf } from '../../../../session/lecture/beginning.ts';
import { openStill } from '../../../../session/lecture/open-still.ts';
import {
  captionOfPair,
  concludingCaption,
  writtenCaption,
} from '../../../../session/two-clusters/pair-view.ts';
import { nextPairMicros } from '../../../../session/two-clusters/steps.ts';
import type { Micros } from '../../../../sim/data/time.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { MAX_PAGES, type Page, type Printout } from '../printout.ts';

const NO_CAPTION = { caption: '', subject: undefined };

/** Makes a page for each stop at which Next shows a pair, and its table of results. */
export const loadPairPages = async (
  run: Run,
  given: Partner,
  signal: AbortSignal,
): Promise<Printout> => {
  const partner = withRepair(given);
  await Promise.all([run.protocol, partner.protocol].map(loadGuide));
  const tour = tourOf(partner);
  const names = nameClusters(run, partner);
  const titles = names.map(({ title }) => title);
  const pages: Page[] = [];
  let rows: readonly ActionRow[] = [];
  let atMicros: Micros | null =
    tour?.stops[0]?.atMicros ?? beginningOf(run, run.nowMicros) ?? run.nowMicros;
  while (atMicros !== null && pages.length < MAX_PAGES) {
    const moment = { atMicros, eventCount: null };
    const first = await openStill(run.protocol, { ...moment, scenario: partner.basis }, {}, signal);
    const second = await openStill(
      partner.protocol,
      { ...moment, scenario: partner.scenario },
      {},
      signal,
    );
    const runs: readonly [Run, Run] = [first.playback.theRun(), second.playback.theRun()];
    rows = compareActions(runs.map((each) => listActions(each)));
    pages.push({
      atMicros,
      caption: writtenCaption(tour, atMicros, false) ?? captionOfPair(runs, rows, names, true),
      sides: [
        { ...NO_CAPTION, title: names[0].title, view: first },
        { ...NO_CAPTION, title: names[1].title, view: second, seating: partner.opposite },
      ],
    });
    atMicros = nextPairMicros(partner, runs);
  }
  const caption = concludingCaption(tour, pages.at(-1)?.atMicros ?? 0, rows, null);
  return {
    title: titles.join(' beside '),
    pages,
    isCut: atMicros !== null,
    ...(rows.length > 0 && { table: { caption, rows, titles } }),
  };
};
