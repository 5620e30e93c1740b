import { freePlayOf } from '../../protocols/free-play.ts';
import { experimentId } from '../../scenario/experiment-id.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { findName, unknownName } from '../../story/names.ts';
import { loadExperiments } from './experiment.ts';
import { setUpExperiment } from './set-up.ts';

/** Free play, prepared for an experiment or as the model of a real system. */
export interface ExperimentOrRealSystemSetup {
  readonly scenario: Scenario;
  readonly atMicros: Micros;
  readonly isExperiment: boolean;
}

const setUpSystem = (protocol: Protocol, typed: string): ExperimentOrRealSystemSetup | string => {
  const ids = REAL_SYSTEMS.filter((each) => each.protocol === protocol.id).map(({ id }) => id);
  const id = findName(typed, ids);
  if (id === undefined)
    return ids.length > 0
      ? unknownName('system', typed, ids)
      : `${protocol.title} models no real system. Remove "system=" from the link.`;
  const atMicros = freePlayOf(protocol).opensAtMicros ?? 0;
  return { scenario: systemSetupOf(protocol, id), atMicros, isExperiment: false };
};

const loadExperiment = async (
  protocol: Protocol,
  typed: string,
): Promise<ExperimentOrRealSystemSetup | string> => {
  const experiments = await loadExperiments(protocol);
  const experiment = experiments.find((each) => findName(typed, [experimentId(each)]));
  if (experiment === undefined)
    return unknownName('experiment', typed, experiments.map(experimentId));
  try {
    const { scenario, nowMicros } = setUpExperiment(protocol, experiment);
    return { scenario, atMicros: nowMicros, isExperiment: true };
  } catch (error) {
    return `This story cannot be set up. ${error instanceof Error ? error.message : String(error)}`;
  }
};

/**
 * Loads the real system or experiment that a link to free play names. Returns null if the link names none, and an error
 * message if it cannot be loaded.
 */
export const loadExperimentOrRealSystemSetup = async (
  protocol: Protocol,
  link: string,
): Promise<ExperimentOrRealSystemSetup | string | null> => {
  const query = new URLSearchParams(/\/free-play\/?\?(.*)/.exec(link.toLowerCase())?.[1]);
  const [system, experiment] = [query.get('system'), query.get('try')];
  if (system !== null) return setUpSystem(protocol, system);
  return experiment === null ? null : loadExperiment(protocol, experiment);
};
