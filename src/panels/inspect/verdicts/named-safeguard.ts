import type { Safeguard } from '../../../hunt/safeguards/safeguard.ts';
import type { ShownProtectingRules } from '../../../session/state.ts';
import type { VerdictSummaryLine } from './summary.ts';

/**
 * Returns the safeguard (a rule that prevented a violation) to name in the "Kept safe by" verdict. It is the first one
 * for which no violation happened at or after the user's next action.
 */
export const protectingRuleToShow = (
  shown: ShownProtectingRules | null,
  safety: readonly VerdictSummaryLine[],
): Safeguard | undefined =>
  shown?.all.find(({ nextActionMicros }) =>
    safety.every(
      ({ verdict }) => verdict?.status !== 'broken' || (verdict.at?.micros ?? 0) < nextActionMicros,
    ),
  );
