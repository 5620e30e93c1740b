import type { ViolationCause } from '../../check/run/violation-cause.ts';

/**
 * Whether a violation is shown in amber instead of red. That is so if the protocol allows it, or if it follows a broken
 * assumption and corrupts no data. A safety violation is red even if it is expected, as when loyal generals disagree on
 * a slow network.
 */
export const isExpectedViolation = (
  cause: ViolationCause | undefined,
  sparesData = false,
): boolean => cause === 'allows' || (cause === 'assumption' && sparesData);
