import { type BadPattern, type CausalCriterion, findBadPattern } from '../consistency/causal.ts';
import { buildCausalGraph } from '../consistency/causality.ts';
import type { HistoryOperation } from '../history.ts';

/** Returns the first bad pattern in a history, or null. */
export const badPatternOf = (
  history: readonly HistoryOperation[],
  criterion: CausalCriterion,
): BadPattern | null => findBadPattern(buildCausalGraph(history), criterion)?.pattern ?? null;
