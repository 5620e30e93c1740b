import { freePlayOf } from '../../protocols/free-play.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { Run } from '../../sim/run/run.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import type { Session } from '../store.ts';

/**
 * Starts the introductory tour. It returns to free play's starting moment, so that the tour is the same for everyone,
 * and sends the first write.
 */
export const startTour = (session: Session): void => {
  const { protocol, scenario } = session.playback.theRun();
  const { opensAtMicros = 0 } = freePlayOf(protocol);
  const run = Run.start(protocol, scenario, runOptions);
  run.advanceTo(opensAtMicros);
  session.open(protocol, scenario, opensAtMicros, { run, greeting: 'none' });
  sendDefaultWrite({ client: null, server: null }, session);
};
