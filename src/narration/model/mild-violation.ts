import type { ViolationCause } from '../../check/run/violation-cause.ts';

/**
 * Whether a violation is amber: an anomaly that the protocol allows, or after a broken assumption one that corrupts
 * no data. Lost safety is red even if it is expected, as when loyal generals disagree on a slow network.
 */
export const isMildViolation = (cause: ViolationCause | undefined, sparesData = false): boolean =>
  cause === 'allows' || (cause === 'assumption' && sparesData);
