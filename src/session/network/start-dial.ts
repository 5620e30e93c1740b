import {
  actionsToSetDial,
  currentDialStrengthOf,
  initialDialStrengthOf,
  type NetworkFaultDial,
} from '../../narration/dial.ts';
import type { Session } from '../store.ts';
import { openNetworkDial } from './open-dial.ts';

/** Opens a network dial (the slider for loss or delay). If it is at 0, this also turns it to its first step. */
export const startNetworkDial = (session: Session, dial: NetworkFaultDial): void => {
  const run = session.playback.theRun();
  const actions = actionsToSetDial(run, dial, initialDialStrengthOf(run, dial.axis));
  if (currentDialStrengthOf(run, dial) > 0 || session.interveneAll(actions))
    openNetworkDial(session, dial);
};
