import { useVerdicts } from '../../../session/verdicts/verdict-store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isSafetyLossExpected } from '../../inspect/verdicts/results.ts';

/** Follows a red result, which alone would suggest a bug, if a broken assumption explains it. */
export const ExpectedViolationBadge = ({ run }: { readonly run: Run }) =>
  isSafetyLossExpected(run, useVerdicts()) ? ' (expected)' : null;
