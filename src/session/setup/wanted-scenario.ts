import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { PendingSetupChanges, SessionState } from '../state.ts';

/** Returns the change of setup that is being replayed, if any. */
export const pendingSetupOf = ({ pendingSeek }: SessionState): PendingSetupChanges | undefined =>
  pendingSeek?.kind === 'searching' ? pendingSeek.setup : undefined;

/** Returns the scenario that the setup's controls show and edit: the run's, with any change that is being replayed. */
export const scenarioWithPendingSetupOf = (state: SessionState): Scenario | undefined =>
  pendingSetupOf(state)?.scenario ?? state.run?.scenario;
