import { useVerdicts } from '../../../session/verdicts/verdict-store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isSafetyLossExpected } from '../../inspect/verdicts/results.ts';

/**
 * Adds " (expected)" after a red result if the run broke one of the protocol's assumptions. Without it, the result
 * would suggest a bug.
 */
export const ExpectedViolationBadge = ({ run }: { readonly run: Run }) =>
  isSafetyLossExpected(run, useVerdicts()) ? ' (expected)' : null;
