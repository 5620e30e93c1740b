import type { Micros } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ExperimentProgress } from '../experiments/experiment.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { ActionEpisode } from '../model/stop.ts';
import type { StateChangeFinder } from '../phases/transitions.ts';

/** What an episode (the stops that follow one action) needs to know about the actions that led to it. */
export interface EpisodeContext extends Pick<ActionEpisode, 'firstAction'> {
  /**
   * The progress of the current experiment, if any. `isDisturbed` is true if the user has done more than the experiment
   * asks.
   */
  readonly progress: ExperimentProgress | null;
  readonly isDisturbed: boolean;
  /** The time at which the setup of the run's experiment ends, or 0 if there is no experiment. */
  readonly sceneMicros: Micros;
  /** The actions so far, without those that set up an experiment. */
  readonly ownActions: readonly InterventionRecord[];
  /** Finds the changes of state to narrate. Set only for a user's machine that declares no phases. */
  readonly findTransitions?: StateChangeFinder | undefined;
}

/**
 * The lookahead context, which every stage of computing an episode reads. The lookahead's world advances as the stops
 * are worded.
 */
export interface LookaheadContext {
  readonly run: Run;
  readonly phases: Phases<never>;
  readonly lookahead: Lookahead;
}
