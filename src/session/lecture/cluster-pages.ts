import { loadNarrator } from '../../narration/index.ts';
import {
  buildPairActionTable,
  listActionsWithResults,
  nameClusters,
  type PairActionRow,
} from '../../narration/pairs.ts';
import type { SecondCluster } from '../../scenario/links/second-cluster-link.ts';
import type { View } from '../../scenario/links/view.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { ComparisonPlayer } from '../comparison/player.ts';
import type { RunMoment } from '../state.ts';
import { advancePairThroughStops } from '../two-clusters/open-pair-link.ts';
import type { PausedSessionWithCaption } from './last-run.ts';
import { openPausedSessions } from './open-still.ts';

/** One cluster on a page of slides or of a handout. */
export interface PrintedCluster extends PausedSessionWithCaption {
  readonly title: string;
  readonly seating?: readonly NodeId[];
}

/** Both clusters of a pair at one moment, and the rows of its table so far. */
interface PairPage {
  readonly atMicros: RunMoment['atMicros'];
  readonly sides: readonly PrintedCluster[];
  readonly runs: readonly Run[];
  readonly rows: readonly PairActionRow[];
}

const NO_CAPTION = { caption: '', subject: undefined };

/** Transposes a list of still pictures for each cluster into a list of clusters for each page. */
const toPages = (
  clusters: readonly (readonly PrintedCluster[])[],
): readonly (readonly PrintedCluster[])[] =>
  (clusters[0] ?? []).map((_, page) => clusters.flatMap((stills) => stills[page] ?? []));

/** Returns the moment `from` of a pair, followed by every later moment at which Next stops. */
export const listPairMoments = async (
  protocol: Protocol,
  secondCluster: SecondCluster,
  from: RunMoment,
): Promise<readonly RunMoment[]> => {
  await Promise.all([protocol, secondCluster.protocol].map(loadNarrator));
  const first = Run.start(protocol, secondCluster.basis);
  const second = Run.start(secondCluster.protocol, secondCluster.scenario);
  return [from, ...advancePairThroughStops(secondCluster, [first, second], from)];
};

/** Opens a pair at each moment. The view and the event counts belong to the first cluster. */
export const loadPairPages = async (
  protocol: Protocol,
  secondCluster: SecondCluster,
  moments: readonly RunMoment[],
  view: View,
  signal: AbortSignal,
): Promise<readonly PairPage[]> => {
  await Promise.all([protocol, secondCluster.protocol].map(loadNarrator));
  const [left, right] = nameClusters({ protocol, scenario: secondCluster.basis }, secondCluster);
  const first = { ...NO_CAPTION, title: left.title, scenario: secondCluster.basis };
  const second = {
    ...NO_CAPTION,
    title: right.title,
    scenario: secondCluster.scenario,
    seating: secondCluster.opposite,
    eventCount: null,
  };
  const clusters = await Promise.all([
    openPausedSessions(
      protocol,
      moments.map((each) => ({ ...each, ...first })),
      view,
      signal,
    ),
    openPausedSessions(
      secondCluster.protocol,
      moments.map((each) => ({ ...each, ...second })),
      {},
      signal,
    ),
  ]);
  return toPages(clusters).map((sides) => {
    const runs = sides.map((side) => side.view.playback.theRun());
    const rows = buildPairActionTable(runs.map((run) => listActionsWithResults(run)));
    return { atMicros: runs[0]?.nowMicros ?? 0, sides, runs, rows };
  });
};

/** Opens two runs of one protocol at each of some steps of their comparison. */
export const loadStepPages = async (
  { sides }: ComparisonPlayer,
  steps: ComparisonPlayer['steps'],
  signal: AbortSignal,
): Promise<readonly (readonly PrintedCluster[])[]> => {
  const clusters = sides.map(({ label, session }, side) => {
    const { protocol, scenario } = session.playback.theRun();
    const stills = steps.map((step) => {
      const { atMicros = 0, subject, text = '' } = step[side] ?? {};
      return { atMicros, eventCount: null, scenario, title: label, caption: text, subject };
    });
    return openPausedSessions(protocol, stills, {}, signal);
  });
  return toPages(await Promise.all(clusters));
};
