import type { View } from '../../scenario/links/view.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { seekWithinBudget } from '../playback/seek.ts';
import { createSession, type Session } from '../store.ts';
import type { Entry } from './enter-item.ts';

const SLICE_MILLIS = 32;

/** Opens a session that is paused at a moment. The page stays responsive meanwhile. */
export const openStill = async (
  protocol: Protocol,
  { scenario, ...moment }: Entry,
  view: View,
  signal: AbortSignal,
): Promise<Session> => {
  const run = Run.start(protocol, scenario, runOptions);
  do {
    await new Promise((resolve) => setTimeout(resolve));
    signal.throwIfAborted();
  } while (!seekWithinBudget(run, moment, () => performance.now(), SLICE_MILLIS));
  const still = createSession();
  const { atMicros, eventCount } = moment;
  still.open(protocol, scenario, atMicros, {
    run,
    eventCount,
    view,
    remember: false,
    pausedBy: 'opening',
  });
  return still;
};
