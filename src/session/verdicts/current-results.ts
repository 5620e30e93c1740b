import { toCheckResult } from '../../check/check-result.ts';
import type { CheckResults } from '../../check/run/property-verdict.ts';
import type { CriterionVerdict } from '../../check/verdict.ts';
import type { Run } from '../../sim/run/run.ts';
import type { HistoryCheckReply } from './messages.ts';

/** The latest results of the asynchronous checks; null while pending. */
export interface AsyncCheckResults {
  readonly judged: HistoryCheckReply | null;
  readonly convergence: CriterionVerdict | null;
}

/** Returns the checker results that are valid at the moment shown. Results about a later moment are not. */
export const currentCheckResults = (
  { eventCount }: Pick<Run, 'eventCount'>,
  { convergence, judged }: AsyncCheckResults,
): CheckResults => {
  const current = judged !== null && judged.eventCount <= eventCount ? judged : null;
  const results = (current?.verdicts ?? []).filter(
    (result) => result.kind !== 'violated' || (result.atEvent ?? 0) < eventCount,
  );
  return {
    ...Object.fromEntries(results.map((result) => [result.criterion, result])),
    ...(convergence !== null && { convergence: toCheckResult(convergence) }),
    lostWrites: current?.lostWrites ?? 0,
    lostRequests: current?.lostRequests ?? [],
  };
};
