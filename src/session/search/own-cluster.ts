import { freePlayOf } from '../../protocols/free-play.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { Run } from '../../sim/run/run.ts';
import { currentBranch } from '../branches/branches.ts';
import { applySetup } from '../setup/apply-setup.ts';
import type { Session } from '../store.ts';

/**
 * Returns from a run that the search has found to the run from which the search began or, after a reload, to free play.
 * The current formulas are kept, since the user may have retyped or reset them meanwhile.
 */
export const returnToRunBeforeSearch = (session: Session): void => {
  const { protocol, scenario: found } = session.playback.theRun();
  const place = session.store.getState().ownCluster;
  const fresh = freePlayOf(protocol);
  const { scenario } = place ?? fresh;
  const branch = place ? currentBranch(place.tree) : { authored: scenario.script, off: [] };
  const run = Run.start(protocol, scenario, { ...runOptions, authored: branch.authored });
  session.replaceRun(
    run,
    place ?? { atMicros: fresh.opensAtMicros ?? 0, eventCount: null },
    branch,
  );
  if (!isSameValue(scenario.changes, found.changes))
    applySetup(session, { changes: found.changes ?? {} });
};
