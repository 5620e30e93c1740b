import { isFreePlay } from '../../protocols/free-play.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { hasManualTimeouts, scaledTimeoutsChange, timeoutScaleOf } from '../setup/timeouts.ts';
import { firstExceededTimeoutOf } from './limit.ts';

/**
 * Returns the smallest multiple of free play's timeouts that is larger than the present one, and long enough for a
 * round trip of `tripMicros`. Returns undefined if the relevant timeout is fixed or would exceed its maximum, or if the
 * run is not free play with automatic timeouts.
 */
export const findSufficientTimeoutScale = (
  protocol: Protocol,
  scenario: Scenario,
  tripMicros: Micros,
): number | undefined => {
  if (!isFreePlay(scenario) || hasManualTimeouts(protocol, scenario)) return undefined;
  const allowedAt = (factor: number): Micros =>
    firstExceededTimeoutOf(protocol, {
      ...scenario,
      ...scaledTimeoutsChange(protocol, scenario, factor),
    })?.tripMicros ?? 1;
  const factor =
    1 + Math.max(Math.floor(tripMicros / allowedAt(1)), timeoutScaleOf(protocol, scenario));
  return allowedAt(factor) > tripMicros ? factor : undefined;
};
