import { loadListing } from '../../kit/algorithm/parse.ts';
import {
  type ExperimentOrRealSystemSetup,
  loadExperimentOrRealSystemSetup,
} from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { withParametersThatShowLine } from '../algorithm/line-mode.ts';

interface Preset extends ExperimentOrRealSystemSetup {
  readonly protocol: Protocol;
  /** The line of the algorithm to show. */
  readonly lineId?: string;
}

const linePreset = async (protocol: Protocol, lineId: string): Promise<Preset> => {
  const { scenario, opensAtMicros = 0 } = freePlayOf(protocol);
  return {
    protocol,
    scenario: withParametersThatShowLine(
      protocol,
      (await loadListing(protocol)) ?? [],
      scenario,
      lineId,
    ),
    atMicros: opensAtMicros,
    isExperiment: false,
    lineId,
  };
};

/** Loads a link that `preset-address.ts` made, or returns an error message. */
export const loadPresetLink = async (
  hash: string,
  loadProtocol: (id: string) => Promise<Protocol | null>,
): Promise<Preset | string> => {
  const [, id = ''] = hash.toLowerCase().split(/[/?]/);
  const protocol = await loadProtocol(id);
  if (protocol === null) return `There is no protocol “${id}”.`;
  const lineId = new URLSearchParams(hash.split('?')[1]).get('line');
  if (lineId !== null) return linePreset(protocol, lineId);
  const named = await loadExperimentOrRealSystemSetup(protocol, hash);
  if (typeof named === 'string') return named;
  const { scenario, opensAtMicros = 0 } = freePlayOf(protocol);
  return { protocol, scenario, atMicros: opensAtMicros, isExperiment: false, ...named };
};
