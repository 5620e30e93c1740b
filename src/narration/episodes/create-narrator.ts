import type { Protocol } from '../../sim/protocol/protocol.ts';
import { stateChangesOf } from '../../sim/protocol/state-changes.ts';
import { tagReplies } from '../clients/reply-tags.ts';
import { headlineOf } from '../endings/headline.ts';
import { findLosses, findSplitBrain } from '../endings/live-news.ts';
import { mergeEnding } from '../endings/merge-ending.ts';
import { pendingResultsOf } from '../endings/pending-results.ts';
import { inheritResults } from '../endings/result-history.ts';
import { recallElection } from '../endings/user-leaders.ts';
import { loadExperiments } from '../experiments/experiment.ts';
import { toEndingPlayCaption } from '../news/ending-play-caption.ts';
import { listViolationRows, recallEarlierViolations } from '../news/user-violations.ts';
import type { Narrator } from '../stops/narrator.ts';
import { withViolations } from '../stops/violation-stops.ts';
import { createEpisodeSource } from './episodes.ts';
import { createMoveSource } from './moves.ts';

/**
 * Loads a protocol's phases and experiments, and creates its narrator: the object that computes the stops and captions
 * of its runs.
 */
export const createNarrator = async (protocol: Protocol): Promise<Narrator> => {
  const { phases: declared = {} } = protocol;
  const changes = stateChangesOf(protocol);
  const [phases, experiments, transitions] = await Promise.all([
    typeof declared === 'function' ? declared() : declared,
    loadExperiments(protocol),
    changes && import('../phases/transitions.ts'),
  ]);
  const episodes = createEpisodeSource(
    phases,
    experiments,
    changes && transitions?.createTransitionFinder(changes),
  );
  return {
    phases,
    experiments,
    tagReplies,
    withViolations,
    headlineOf,
    mergeEnding: (run, stops) =>
      recallElection(
        mergeEnding(
          run,
          stops.map((stop) => (stop.type === 'ending' ? recallEarlierViolations(run, stop) : stop)),
        ),
      ),
    listViolationRows,
    toEndingPlayCaption: (stop, run) => ({
      ...toEndingPlayCaption(recallEarlierViolations(run, stop), run),
      stop,
    }),
    inheritResults,
    pendingResultsOf: (run) => pendingResultsOf(run, phases),
    lossesSince: (run, fromEvent) => findLosses(run, phases, fromEvent),
    splitBrainIn: (run) => findSplitBrain(run, phases),
    ...episodes,
    moves: createMoveSource({ ...episodes, phases }),
  };
};
