import { shortTimeoutsOf } from '../../scenario/timeout-notices.ts';
import type { Run } from '../../sim/run/run.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { needsLongerTimeouts } from '../setup/timeouts.ts';

/**
 * Returns a claim that names a timeout which is too short for a run's setup, if there is one. It advises scaling the
 * timeouts only if no fault could be to blame instead.
 */
export const describeShortTimeout = (
  { protocol, scenario }: Run,
  hasFault: boolean,
): readonly CaptionClaim[] =>
  shortTimeoutsOf(protocol, scenario)
    .slice(0, 1)
    .map(({ fact }) => ({
      source: 'plain',
      kind: 'short-timeout',
      text: fact,
      advice: !hasFault && needsLongerTimeouts(protocol, scenario) ? { kind: 'scale' } : undefined,
    }));
