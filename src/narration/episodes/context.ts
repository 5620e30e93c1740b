import type { Micros } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ExperimentProgress } from '../experiments/experiment.ts';
import type { Forecast } from '../forecast/forecast.ts';
import type { Episode } from '../model/stop.ts';
import type { TransitionFinder } from '../phases/transitions.ts';

/** What an episode needs to know about the actions that lead to it. */
export interface EpisodeContext extends Pick<Episode, 'firstAction'> {
  /** The open experiment, and whether the user has done more than it asks. */
  readonly progress: ExperimentProgress | null;
  readonly isDisturbed: boolean;
  /** The end of the setup of the experiment that the run began with, or 0. */
  readonly sceneMicros: Micros;
  /** The actions so far, without those that set up an experiment. */
  readonly ownActions: readonly InterventionRecord[];
  /** Set for a user's machine that declares no phases. */
  readonly findTransitions?: TransitionFinder | undefined;
}

/** What every step of computing an episode reads. The forecast's world moves on as stops are worded. */
export interface Outlook {
  readonly run: Run;
  readonly phases: Phases<never>;
  readonly forecast: Forecast;
}
