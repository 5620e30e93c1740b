import { loadGuide } from '../../narration/index.ts';
import { loadPair } from '../../narration/pairs.ts';
import type { LinkProblem } from '../../scenario/links/link-problem.ts';
import { readView } from '../../scenario/links/view.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { fromSharedTree, singleBranch, withPartnerIn } from '../branches/branches.ts';
import type { enterItem } from '../lecture/enter-item.ts';
import { shownSlide } from '../lecture/slides.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';
import { beginRun } from '../playback/begin-run.ts';
import type { RouterOptions } from '../routing/open-home.ts';
import { rememberSharedRun } from '../routing/shared-run.ts';
import { session } from '../store.ts';

/** Opens two clusters, or returns the link's problem. Without a time they start playing, except in a lecture. */
export const openPairLink = async (
  hash: string,
  { loadProtocol }: RouterOptions,
  entryOf: typeof enterItem,
  signal: AbortSignal,
): Promise<LinkProblem | null> => {
  const loaded = await loadPair(hash, loadProtocol);
  if (loaded.kind === 'problem') return loaded.problem;
  const { notices, partner, position, protocol, scenario, tree } = loaded;
  try {
    const { atMicros, eventCount } = await entryOf(
      protocol,
      { ...position, scenario },
      hash,
      signal,
    );
    const [run] = await Promise.all([
      beginRun(protocol, scenario, atMicros),
      beginRun(partner.protocol, partner.scenario, atMicros),
      loadGuide(protocol),
      loadGuide(partner.protocol),
    ]);
    if (signal.aborted) return null;
    const hasMoment = /[?&]t=/.test(hash);
    session.open(protocol, scenario, atMicros, {
      run,
      eventCount,
      notices,
      tree: withPartnerIn(tree ? fromSharedTree(tree) : singleBranch(scenario), partner),
      view: readView(hash),
      play: !hasMoment && !shownSlide() && !prefersReducedMotion(),
      pausedBy: 'opening',
      greeting: 'none',
      remember: false,
    });
    if (hasMoment) rememberSharedRun(session, { atMicros, eventCount });
    return null;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return {
      code: 'invalid',
      sentence: `This link holds a run that cannot be played: ${error.message}`,
    };
  }
};
