import { loadListing } from '../../kit/algorithm/parse.ts';
import { loadExperiments, setUpExperiment } from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { experimentId } from '../../scenario/experiment-id.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { unknownName } from '../../story/names.ts';
import { withLineShown } from '../algorithm/line-mode.ts';

/** Free play, prepared for an experiment or as the model of a real system. */
interface Preset {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly atMicros: Micros;
  readonly isExperiment: boolean;
  /** The line of the algorithm to show. */
  readonly lineId?: string;
}

const systemPreset = (protocol: Protocol, id: string): Preset | string => {
  const system = REAL_SYSTEMS.find((each) => each.id === id && each.protocol === protocol.id);
  if (system === undefined)
    return `${protocol.title} models no system of that name. The library lists them under “Real systems”.`;
  return {
    protocol,
    scenario: systemSetupOf(protocol, system.id),
    atMicros: freePlayOf(protocol).opensAtMicros ?? 0,
    isExperiment: false,
  };
};

const experimentPreset = async (protocol: Protocol, id: string): Promise<Preset | string> => {
  const experiments = await loadExperiments(protocol);
  const ids = experiments.map(experimentId);
  const experiment = experiments[ids.indexOf(id)];
  if (experiment === undefined) return unknownName('experiment', id, ids);
  try {
    const { scenario, nowMicros } = setUpExperiment(protocol, experiment);
    return { protocol, scenario, atMicros: nowMicros, isExperiment: true };
  } catch (error) {
    return `This story cannot be set up. ${error instanceof Error ? error.message : String(error)}`;
  }
};

const linePreset = async (protocol: Protocol, lineId: string): Promise<Preset> => {
  const { scenario, opensAtMicros = 0 } = freePlayOf(protocol);
  return {
    protocol,
    scenario: withLineShown(protocol, (await loadListing(protocol)) ?? [], scenario, lineId),
    atMicros: opensAtMicros,
    isExperiment: false,
    lineId,
  };
};

/** Loads a link that `preset-address.ts` made, or returns an error message. */
export const loadPreset = async (
  hash: string,
  loadProtocol: (id: string) => Promise<Protocol | null>,
): Promise<Preset | string> => {
  const [, id = '', , query] = hash.toLowerCase().split(/[/?]/);
  const protocol = await loadProtocol(id);
  if (protocol === null) return `There is no protocol “${id}”.`;
  const values = new URLSearchParams(query);
  const lineId = new URLSearchParams(hash.split('?')[1]).get('line');
  if (lineId !== null) return linePreset(protocol, lineId);
  const system = values.get('system');
  if (system === null && !values.has('try')) {
    const { scenario, opensAtMicros = 0 } = freePlayOf(protocol);
    return { protocol, scenario, atMicros: opensAtMicros, isExperiment: false };
  }
  return system === null
    ? experimentPreset(protocol, values.get('try') ?? '')
    : systemPreset(protocol, system);
};
