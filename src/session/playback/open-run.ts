import type { Run } from '../../sim/run/run.ts';
import { withScenario } from '../branches/branches.ts';
import { linkNoteAtCurrentMoment } from '../routing/link-note.ts';
import { linkViewOfSession } from '../routing/shown-view.ts';
import type { RunLocation, SessionState } from '../state.ts';

/** Returns the open run, and throws if there is none. */
export const requireRun = ({ run }: SessionState): Run => {
  if (run === null) throw new Error('No run is open.');
  return run;
};

/** Returns the current location, or null if no run is open. */
export const runLocationOf = (state: SessionState): RunLocation | null => {
  const { run } = state;
  if (run === null) return null;
  const { protocol, scenario, world, nowMicros, eventCount } = run;
  const next = world.nextEventMicros();
  const isBetween =
    (next !== null && next <= nowMicros) || run.events.atMicrosOf(eventCount) === nowMicros;
  return {
    protocol,
    scenario,
    atMicros: nowMicros,
    eventCount: isBetween ? eventCount : null,
    tree: withScenario(state.tree, scenario),
    view: { ...linkViewOfSession(state, scenario), note: linkNoteAtCurrentMoment(state)?.packed },
  };
};
