import type { Safeguard } from '../../../hunt/safeguards/safeguard.ts';
import type { ShownProtectingRules } from '../../../session/state.ts';
import type { VerdictSummaryLine } from './summary.ts';

/** Returns the finding that the verdict names: the first after which no later action has led to a violation. */
export const protectingRuleToShow = (
  shown: ShownProtectingRules | null,
  safety: readonly VerdictSummaryLine[],
): Safeguard | undefined =>
  shown?.all.find(({ nextActionMicros }) =>
    safety.every(
      ({ verdict }) => verdict?.status !== 'broken' || (verdict.at?.micros ?? 0) < nextActionMicros,
    ),
  );
