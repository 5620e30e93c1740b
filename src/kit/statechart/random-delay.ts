import type { MachineContext } from 'xstate';
import { invariant } from '../../sim/scenario/errors.ts';

/**
 * Returns a delay that is drawn anew each time that its timer starts. The engine draws it, so the step itself needs no
 * random number, and the page can reuse its result.
 * @example setup({ delays: { electionTimeout: randomDelay(150, 300) } })
 */
export const randomDelay = (
  shortestMillis: number,
  longestMillis: number,
): ((args: { readonly context: MachineContext }) => number) => {
  invariant(
    shortestMillis >= 0 && longestMillis >= shortestMillis && Number.isFinite(longestMillis),
    'randomDelay needs the shortest and then the longest delay in milliseconds, as in randomDelay(150, 300).',
  );
  // XState accepts only a number. It sets the timer straight after this call, and `schedule` then takes the range.
  return ({ context }) => {
    context['node'].longestDelayMillis = longestMillis;
    return shortestMillis;
  };
};
