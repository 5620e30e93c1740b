/**
 * Handles an error that ends a run within its lookahead: an exception in a user's code, an exceeded limit, or the
 * failure of a changed formula.
 */

import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Monitoring } from '../../sim/run/monitoring.ts';
import type { Run } from '../../sim/run/run.ts';
import type { CaptionClaim } from '../model/claim.ts';
import type { NarrationStop } from '../model/stop.ts';
import type { Lookahead } from './lookahead.ts';

/** Returns a claim (a caption's statement) that an error ends the run. */
export const userCodeErrorClaimOf = (text: string): CaptionClaim => ({
  source: 'plain',
  kind: 'halted',
  harm: 'blocked',
  text,
});

/** If a stop is the last before an error ends the run, returns the error's text. */
export const describeErrorAfterEnding = (
  stop: NarrationStop | null | undefined,
): string | undefined =>
  stop?.ending?.claims.find(({ kind, source }) => source === 'plain' && kind === 'halted')?.text;

/** Returns the text of the error that cuts short the lookahead of a user's protocol, if there is one. */
export const describeUserCodeError = (
  { protocol }: Run,
  { halt }: Lookahead,
): string | undefined => (isUserProtocol(protocol) ? halt : undefined);

/**
 * Throws the error that halted the lookahead of a user's protocol, or an error in one of its monitors. The lookahead's
 * result would otherwise be mistaken for final.
 */
export const throwIfUserCodeFailed = (
  run: Run,
  lookahead: Lookahead,
  { failure }: Monitoring,
): void => {
  if (failure) throw failure;
  if (describeUserCodeError(run, lookahead) === undefined) return;
  const { fromEvent, untilMicros } = lookahead;
  // A lookahead keeps only the error's text, so run another copy into the error to throw the original, with its line
  // number.
  const world = run.fork(fromEvent);
  world.prolong(Math.max(run.scenario.untilMicros, untilMicros + 1));
  world.advanceTo(untilMicros + 1);
};
