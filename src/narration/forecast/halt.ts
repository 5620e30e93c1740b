/** An error that ends a run within its forecast: an exception in a user's code, a limit, or a changed formula's failure. */

import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Monitoring } from '../../sim/run/monitoring.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Claim } from '../model/claim.ts';
import type { Stop } from '../model/stop.ts';
import type { Forecast } from './forecast.ts';

/** Returns the claim that an error ends the run. */
export const haltClaimOf = (text: string): Claim => ({
  source: 'plain',
  kind: 'halted',
  harm: 'blocked',
  text,
});

/** Returns the error that comes just after an ending, in words, if there is one. */
export const haltAfter = (stop: Stop | null | undefined): string | undefined =>
  stop?.ending?.claims.find(({ kind, source }) => source === 'plain' && kind === 'halted')?.text;

/** Returns the error that cuts short a forecast of a user's protocol, in words, if there is one. */
export const userHaltOf = ({ protocol }: Run, { halt }: Forecast): string | undefined =>
  isUserProtocol(protocol) ? halt : undefined;

/** Throws that error, or one in a property that has watched the forecast, since the forecast's result would otherwise pass for final. */
export const throwIfHalted = (run: Run, forecast: Forecast, { failure }: Monitoring): void => {
  if (failure) throw failure;
  if (userHaltOf(run, forecast) === undefined) return;
  const { fromEvent, untilMicros } = forecast;
  // A forecast keeps only the error's sentence, and a second copy meets the error itself, with its line.
  const world = run.fork(fromEvent);
  world.prolong(Math.max(run.scenario.untilMicros, untilMicros + 1));
  world.advanceTo(untilMicros + 1);
};
