import { formatCount } from '../../../../kit/presentation/words.ts';
import { nameClusters, preparedPairTourOf, withTourRepair } from '../../../../narration/pairs.ts';
import type { SecondCluster } from '../../../../scenario/links/second-cluster-link.ts';
import type { ComparisonPlayer } from '../../../../session/comparison/player.ts';
import { firstActionMicrosOf } from '../../../../session/lecture/beginning.ts';
import {
  listPairMoments,
  loadPairPages,
  loadStepPages,
} from '../../../../session/lecture/cluster-pages.ts';
import {
  captionOfPair,
  concludingCaption,
  preparedPairCaption,
} from '../../../../session/two-clusters/pair-view.ts';
import type { Run } from '../../../../sim/run/run.ts';
import type { Printout } from '../printout.ts';
import { describeRunBeforeFirstPage, MAX_PAGES, stepsOfLatestActions } from './latest-steps.ts';

/**
 * Builds the printout of a pair of clusters: a page for each moment at which the Next button stops, and then the table
 * of results.
 */
export const loadPairPrintout = async (
  run: Run,
  given: SecondCluster,
  signal: AbortSignal,
): Promise<Printout> => {
  const secondCluster = withTourRepair(given);
  const tour = preparedPairTourOf(secondCluster);
  const names = nameClusters(run, secondCluster);
  const titles = names.map(({ title }) => title);
  const atMicros =
    tour?.stops[0]?.atMicros ?? firstActionMicrosOf(run, run.nowMicros) ?? run.nowMicros;
  const all = await listPairMoments(run.protocol, secondCluster, { atMicros, eventCount: null });
  const moments = stepsOfLatestActions(all, (moment) =>
    secondCluster.basis.script.some((entry) => entry.atMicros === moment.atMicros),
  );
  const pages = await loadPairPages(run.protocol, secondCluster, moments, {}, signal);
  const { atMicros: endMicros = 0, rows = [] } = pages.at(-1) ?? {};
  const caption = concludingCaption(tour, endMicros, rows, null);
  return {
    title: titles.join(' beside '),
    pages: pages.map((page) => ({
      ...page,
      caption:
        preparedPairCaption(tour, page.atMicros, false) ??
        captionOfPair(page.runs, page.rows, names, true),
    })),
    omission: moments.length < all.length ? describeRunBeforeFirstPage(moments) : undefined,
    ...(rows.length > 0 && { table: { caption, rows, titles } }),
  };
};

/**
 * Builds the printout of two runs side by side, with a page for each step. An optional last step, which the player only
 * suggests, is left out unless the user has gone to it.
 */
export const loadComparisonPrintout = async (
  title: string,
  player: ComparisonPlayer,
  signal: AbortSignal,
): Promise<Printout> => {
  const count = Math.max(player.restIndex, player.store.getState().reachedIndex) + 1;
  const pages = await loadStepPages(player, player.steps.slice(0, count).slice(-MAX_PAGES), signal);
  return {
    title,
    pages: pages.map((sides) => ({ sides })),
    omission: count > MAX_PAGES ? formatCount(count - MAX_PAGES, 'earlier step') : undefined,
  };
};
