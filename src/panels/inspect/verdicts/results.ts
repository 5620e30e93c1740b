import { blockedRequests } from '../../../check/metrics/blocked-requests.ts';
import { listResults, withoutRepeats } from '../../../hunt/why/results.ts';
import { episodeComputedSoFar } from '../../../narration/index.ts';
import type { VerdictState } from '../../../session/verdicts/verdict-store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { unresolvedTimeouts } from './timeouts.ts';
import {
  failedVerdicts,
  isAmberViolation,
  isViolationExpected,
  longWaitingClients,
  verdictsOf,
} from './verdicts.ts';

const shownVerdictsOf = (run: Run, checks: VerdictState) =>
  verdictsOf(run, checks.run === run ? checks : { judged: null, convergence: null });

/**
 * Returns whether the run has a serious violation, and all such violations are expected because the run broke the
 * guarantees' assumptions. Always false in a lab, where no violation is excused.
 */
export const isSafetyLossExpected = (run: Run, checks: VerdictState): boolean => {
  const [worst] = failedVerdicts(shownVerdictsOf(run, checks), new Set());
  return (
    !('submission' in run.protocol) &&
    worst !== undefined &&
    isViolationExpected(worst) &&
    !isAmberViolation(worst)
  );
};

/** Returns the bad results that the page reports at the moment shown, the most serious first. */
export const badResultsOf = (run: Run, checks: VerdictState) => {
  const verdicts = shownVerdictsOf(run, checks);
  const isWaiting = longWaitingClients(run).length > 0 || unresolvedTimeouts(run).length > 0;
  const results = listResults(run, {
    violations: failedVerdicts(verdicts, new Set()).map((each) => ({
      id: each.id,
      title: `“${each.title}”`,
      isExpected: isViolationExpected(each),
    })),
    blocked: isWaiting ? blockedRequests(run) : [],
    ending: episodeComputedSoFar(run)?.stops.at(-1),
  });
  return withoutRepeats(results);
};
