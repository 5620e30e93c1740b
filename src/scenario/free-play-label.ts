import { FREE_PLAY_TITLE, isFreePlay, isPrepared } from '../protocols/free-play.ts';
import type { FreePlayExperiment } from '../sim/protocol/free-play.ts';
import type { FreePlayOrigin, Scenario } from '../sim/scenario/scenario.ts';
import { experimentId } from './experiment-id.ts';
import { REAL_SYSTEMS } from './real-systems.ts';

/** The IDs of a run of free play, and the title that words them: `Free play (etcd): Crash the leader`. */
type Label = Required<Pick<Scenario, 'title' | 'freePlay'>>;

type Setup = Pick<Scenario, 'freePlay'>;

/** Labels free play that keeps the real system of a setup, and may begin with an experiment or a case. */
export const labelFreePlay = (
  { freePlay }: Setup,
  { title, ...ids }: Omit<FreePlayOrigin, 'system'> & { readonly title?: string } = {},
): Label => {
  const system = REAL_SYSTEMS.find(({ id }) => id === freePlay?.system);
  return {
    title: `${FREE_PLAY_TITLE}${system ? ` (${system.name})` : ''}${title ? `: ${title}` : ''}`,
    freePlay: { ...(system && { system: system.id }), ...ids },
  };
};

/** Labels an experiment in a setup. */
export const labelExperiment = (setup: Setup, experiment: FreePlayExperiment): Label =>
  labelFreePlay(setup, { experiment: experimentId(experiment), title: experiment.title });

/** Returns a scenario without its experiment, whose prompts and answer would not suit a replay. */
export const withoutExperiment = (scenario: Scenario): Scenario =>
  isFreePlay(scenario) && isPrepared(scenario)
    ? { ...scenario, ...labelFreePlay(scenario) }
    : scenario;

/** Returns the title that a label was made from: `Crash the leader` for `Free play (etcd): Crash the leader`. */
export const withoutFreePlayPrefix = (title: string): string =>
  title.replace(/^Free play( \(.*?\))?: /, '');
