import type { RunStart } from '../../../compare/runs/run-start.ts';
import type { SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import { trialScenario } from '../../../compare/sweeps/sweep.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { type Micros, milliseconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { TrialDot } from './chart-data.ts';

/** Playback starts this long before the first intervention. */
const LEAD_MICROS = milliseconds(100);

/** Returns the time just before a scenario's first intervention, or 0. */
export const timeBeforeFirstIntervention = ({ script }: Pick<Scenario, 'script'>): Micros => {
  const moments = script.map(({ atMicros }) => atMicros).filter((atMicros) => atMicros > 0);
  return moments.length === 0 ? 0 : Math.max(0, Math.min(...moments) - LEAD_MICROS);
};

/** Loads a trial's run as a scenario of its own. */
export const loadTrial = async (
  { sweep, points }: SweepResult,
  { point, seed }: Pick<TrialDot, 'point' | 'seed'>,
): Promise<(RunStart & { readonly protocol: Protocol }) | null> => {
  const at = points[point];
  const protocol = at === undefined ? null : await loadProtocol(at.scenario.protocol);
  if (at === undefined || protocol === null) return null;
  const scenario = trialScenario(at.scenario, sweep.random ?? [], seed);
  return { protocol, scenario, atMicros: timeBeforeFirstIntervention(scenario) };
};
