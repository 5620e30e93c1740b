import type { Protocol } from '../../sim/protocol/protocol.ts';
import { stateChangesOf } from '../../sim/protocol/state-changes.ts';
import { tagMisleadingReplies } from '../clients/reply-tags.ts';
import { headlineOf } from '../endings/headline.ts';
import { findSplitBrain, findWriteLossEvents } from '../endings/live-news.ts';
import { mergeLastStepIntoEnding } from '../endings/merge-ending.ts';
import { pendingResultsTaskOf } from '../endings/pending-results.ts';
import { inheritResultChanges } from '../endings/result-history.ts';
import { addElectionToEnding } from '../endings/user-leaders.ts';
import { loadExperiments } from '../experiments/experiment.ts';
import { toEndingPlayCaption } from '../news/ending-play-caption.ts';
import { addEarlierViolationsToEnding, listViolationRows } from '../news/user-violations.ts';
import type { Narrator } from '../stops/narrator.ts';
import { stopsWithViolations } from '../stops/violation-stops.ts';
import { createEpisodeSource } from './episodes.ts';
import { createByHandEpisodeSource } from './moves.ts';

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
    changes && transitions?.createStateChangeFinder(changes),
  );
  return {
    phases,
    experiments,
    tagReplies: tagMisleadingReplies,
    withViolations: stopsWithViolations,
    headlineOf,
    mergeEnding: (run, stops) =>
      addElectionToEnding(
        mergeLastStepIntoEnding(
          run,
          stops.map((stop) =>
            stop.type === 'ending' ? addEarlierViolationsToEnding(run, stop) : stop,
          ),
        ),
      ),
    listViolationRows,
    toEndingPlayCaption: (stop, run) => ({
      ...toEndingPlayCaption(addEarlierViolationsToEnding(run, stop), run),
      stop,
    }),
    inheritResults: inheritResultChanges,
    pendingResultsOf: (run) => pendingResultsTaskOf(run, phases),
    lossesSince: (run, fromEvent) => findWriteLossEvents(run, phases, fromEvent),
    splitBrainIn: (run) => findSplitBrain(run, phases),
    ...episodes,
    moves: createByHandEpisodeSource({ ...episodes, phases }),
  };
};
