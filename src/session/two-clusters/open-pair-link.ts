import { loadNarrator } from '../../narration/index.ts';
import { loadPair, withTourRepair } from '../../narration/pairs.ts';
import type { LinkProblem } from '../../scenario/links/link-problem.ts';
import type { SecondCluster } from '../../scenario/links/second-cluster-link.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { createSingleBranchTree, withScenario } from '../branches/branches.ts';
import { branchTreeFromLinkFormat, withSecondClusterIn } from '../branches/rebuild-tree.ts';
import { useCourseContext } from '../course/context.ts';
import type { enterLectureItem } from '../lecture/enter-item.ts';
import { shownSlide } from '../lecture/slides.ts';
import { shownLectureItemSpan } from '../lecture/span.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';
import { beginRun } from '../playback/begin-run.ts';
import type { RouterOptions } from '../routing/open-home.ts';
import { rememberSharedRun } from '../routing/remember-shared-run.ts';
import { showSharedView } from '../routing/show-shared-view.ts';
import { viewOfLink } from '../routing/shown-view.ts';
import type { RunMoment } from '../state.ts';
import { pageSession } from '../store.ts';
import { showPairConclusion } from './conclusion.ts';
import { hasConclusion, nextPairStopMicros } from './steps.ts';

/** Advances both runs of a pair as repeated presses of Next would, and returns every stop after `from`. */
export const advancePairThroughStops = (
  secondCluster: SecondCluster,
  runs: readonly [Run, Run],
  from: RunMoment,
): readonly RunMoment[] => {
  for (const run of runs) run.seekTo(from.atMicros);
  const next = { atMicros: nextPairStopMicros(secondCluster, runs) ?? 0, eventCount: null };
  return next.atMicros > from.atMicros
    ? [next, ...advancePairThroughStops(secondCluster, runs, next)]
    : [];
};

/**
 * Opens a link to two clusters side by side. Returns null on success, or the link's problem. If the link has no time,
 * the clusters start playing, except in a lecture.
 */
export const openPairLink = async (
  hash: string,
  { loadProtocol }: RouterOptions,
  entryOf: typeof enterLectureItem,
  signal: AbortSignal,
): Promise<LinkProblem | null> => {
  const loaded = await loadPair(hash, loadProtocol);
  if (loaded.kind === 'problem') return loaded.problem;
  const { notices, position, protocol, tree } = loaded;
  try {
    const entry = await entryOf(protocol, { ...position, scenario: loaded.scenario }, hash, signal);
    const isReturning = shownSlide() !== undefined && useCourseContext.getState().isReturning;
    const opensAtEnding = isReturning && !shownLectureItemSpan(loaded.scenario)?.end;
    const secondCluster = opensAtEnding
      ? withTourRepair(loaded.secondCluster)
      : loaded.secondCluster;
    const scenario = secondCluster.basis;
    const start = opensAtEnding ? position : entry;
    const [run, second] = await Promise.all([
      beginRun(protocol, scenario, start.atMicros),
      beginRun(secondCluster.protocol, secondCluster.scenario, start.atMicros),
      loadNarrator(protocol),
      loadNarrator(secondCluster.protocol),
    ]);
    if (signal.aborted) return null;
    const { atMicros, eventCount } = opensAtEnding
      ? (advancePairThroughStops(secondCluster, [run, second], start).at(-1) ?? start)
      : start;
    const branches = tree ? branchTreeFromLinkFormat(tree) : createSingleBranchTree(scenario);
    const view = viewOfLink(hash);
    const hasMoment = /[?&]t=/.test(hash);
    pageSession.open(protocol, scenario, atMicros, {
      run,
      eventCount,
      notices,
      tree: withSecondClusterIn(
        secondCluster === loaded.secondCluster ? branches : withScenario(branches, scenario),
        secondCluster,
      ),
      view,
      play: !hasMoment && !shownSlide() && !prefersReducedMotion(),
      isPausePressed: false,
      greeting: 'none',
      remember: false,
    });
    if (isReturning && hasConclusion(secondCluster, run)) showPairConclusion(pageSession, atMicros);
    if (hasMoment) rememberSharedRun(pageSession, { atMicros, eventCount });
    showSharedView(pageSession, { atMicros, eventCount }, view);
    return null;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return {
      code: 'invalid',
      sentence: `This link holds a run that cannot be played: ${error.message}`,
    };
  }
};
