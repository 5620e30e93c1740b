import { CourseError } from '../../course/course.ts';
import {
  isTourFinished,
  loadPair,
  nameClusters,
  type PairActionRow,
  preparedPairTourOf,
  withTourRepair,
} from '../../narration/pairs.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readPairedView } from '../../scenario/links/paired-view.ts';
import { readView } from '../../scenario/links/view.ts';
import { openComparison } from '../comparison/open-comparison.ts';
import { captionOfPair, preparedPairCaption } from '../two-clusters/pair-view.ts';
import { findRowOfShownWait } from '../two-clusters/share-wait.ts';
import {
  listPairMoments,
  loadPairPages,
  loadStepPages,
  type PrintedCluster,
} from './cluster-pages.ts';
import { resolveLinkedRun } from './last-run.ts';
import { splitStepsAtQuestions } from './printed-steps.ts';

/** Two clusters, paused at the end of their lecture item. */
export interface FinalClusterPair {
  readonly kind: 'clusters';
  readonly caption: string;
  readonly sides: readonly PrintedCluster[];
  /**
   * The captions of a prepared pair that ask a question, each with the captions that lead up to it and both clusters at
   * that time.
   */
  readonly questions: readonly {
    readonly text: string;
    readonly steps: readonly string[];
    readonly sides: readonly PrintedCluster[];
  }[];
  /** The captions between the item's last question and its last caption. */
  readonly steps: readonly string[];
  /** The rows of a pair's table of results. */
  readonly rows: readonly PairActionRow[];
  /** The row of the request whose waiting times are shown, if any. */
  readonly waitRow?: PairActionRow | undefined;
}

/** Plays a pair to the saved end of its lecture item or, without one, through its repair to its conclusion. */
export const loadFinalClusterPair = async (
  address: string,
  signal: AbortSignal,
): Promise<FinalClusterPair> => {
  const loaded = await loadPair(address, loadProtocol);
  if (loaded.kind === 'problem') throw new CourseError(loaded.problem.sentence);
  const { position, protocol } = loaded;
  const { end: saved, tab } = readView(address);
  const end = saved && saved.atMicros <= loaded.scenario.untilMicros ? saved : undefined;
  const secondCluster = end ? loaded.secondCluster : withTourRepair(loaded.secondCluster);
  const last = end ?? (await listPairMoments(protocol, secondCluster, position)).at(-1) ?? position;
  const tour = preparedPairTourOf(secondCluster);
  const written = isTourFinished(tour, last.atMicros)
    ? tour?.conclusion
    : preparedPairCaption(tour, last.atMicros, false);
  const { questions, rest } = splitStepsAtQuestions(
    tour?.stops.filter(({ text }) => text !== written) ?? [],
    position.atMicros,
    last.atMicros,
    ({ text }) => text.endsWith('?'),
  );
  const moments = questions.map(({ stop }) => ({ atMicros: stop.atMicros, eventCount: null }));
  const pages = await loadPairPages(protocol, secondCluster, [...moments, last], { tab }, signal);
  const { rows = [], runs = [], sides = [] } = pages.at(-1) ?? {};
  const first = sides[0]?.view;
  const waitRow =
    first && findRowOfShownWait(rows, first.playback.theRun(), 0, first.store.getState().sideView);
  const names = nameClusters({ protocol, scenario: secondCluster.basis }, secondCluster);
  return {
    kind: 'clusters',
    caption: written ?? captionOfPair(runs, waitRow ? [waitRow] : rows, names, false),
    sides,
    questions: questions.map(({ steps, stop }, index) => ({
      text: stop.text,
      steps,
      sides: pages[index]?.sides ?? [],
    })),
    steps: rest,
    rows,
    waitRow,
  };
};

/** Plays two runs of one protocol to the last step of their comparison. */
export const loadFinalComparedRuns = async (
  address: string,
  signal: AbortSignal,
): Promise<FinalClusterPair> => {
  const { position, protocol, tree } = await resolveLinkedRun(address);
  const [one, other] =
    tree?.branches.map(({ name, scenario }) => ({ label: name, scenario })) ?? [];
  if (!one || !other) throw new CourseError('This link does not hold two runs.');
  const { player, summary } = await openComparison(
    {
      protocol,
      title: '',
      about: '',
      sides: [one, other],
      untilMicros: position.atMicros,
      view: readPairedView(address),
    },
    signal,
  );
  if (player === null) throw new CourseError(summary);
  const [sides = []] = await loadStepPages(player, player.steps.slice(-1), signal);
  return { kind: 'clusters', caption: summary, sides, questions: [], steps: [], rows: [] };
};
