import { loadProtocol } from '../../protocols/index.ts';
import { engineNotices } from '../../scenario/engine-notices.ts';
import { FIRST_ENGINE_REVISION } from '../../scenario/engine-revision.ts';
import type { Sweep } from '../../sim/protocol/sweep.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { expandCombinations, trialScenario } from './sweep.ts';

/** Each of these trials is simulated twice before the sweep opens. */
const COMPARED_TRIALS = 8;

/** Returns a few of the trials that revision 1 may change, spread over the sweep's levels. */
const sampleTrials = async (sweep: Sweep): Promise<readonly Scenario[]> => {
  try {
    const points = await expandCombinations(
      { ...sweep, engineRevision: FIRST_ENGINE_REVISION },
      loadProtocol,
    );
    const former = points.filter(
      ({ scenario }) => scenario.engineRevision === FIRST_ENGINE_REVISION,
    );
    return Array.from({ length: COMPARED_TRIALS }).flatMap((_, index) => {
      const point = former[Math.floor((index * former.length) / COMPARED_TRIALS)];
      const seed = 1 + (index % sweep.trials);
      return point ? [trialScenario(point.scenario, sweep.random ?? [], seed)] : [];
    });
  } catch {
    // An invalid sweep still opens, and reports its error when it runs.
    return [];
  }
};

/** Keeps the runs of a sweep that was stored before the engine had revisions. */
export const keepSweepEngine = async (sweep: Sweep): Promise<Sweep> =>
  (await sampleTrials(sweep)).length > 0
    ? { ...sweep, engineRevision: FIRST_ENGINE_REVISION }
    : sweep;

/** Returns a notice if the current engine would change one of a few trials. */
export const sweepEngineNotices = async (sweep: Sweep): Promise<readonly string[]> => {
  for (const trial of await sampleTrials(sweep)) {
    const protocol = await loadProtocol(trial.protocol);
    const notices = protocol ? engineNotices(protocol, trial) : [];
    if (notices.length > 0) return notices;
  }
  return [];
};
