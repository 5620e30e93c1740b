import { requireEvidence } from '../../../check/evidence.ts';
import type { HistoryOperation } from '../../../check/history.ts';
import { CRITERIA, type Criterion, type Verdicts } from '../../../check/judge.ts';
import type { CheckOptions } from '../../../check/linearizability/linearizable.ts';
import { decideRecorded, judgeRead } from '../../../check/recorded/decide-recorded.ts';
import type { IgnoredLines } from '../../../check/recorded/event.ts';
import { BadInput } from '../../../check/recorded/located.ts';
import {
  type HistoryRead,
  impliedInitial,
  readHistory,
} from '../../../check/recorded/read-history.ts';
import { requireOneVerdict } from '../../../check/schedules/two-readings.ts';
import type { CriterionVerdict } from '../../../check/verdict.ts';

/** A parsed and checked history, or the parse error. */
export type CheckedRecordedHistory =
  | {
      readonly kind: 'history';
      readonly history: readonly HistoryOperation[];
      readonly notRead: readonly IgnoredLines[];
      /** Whether the history is linearizable. */
      readonly verdict: CriterionVerdict;
    }
  | { readonly kind: 'problem'; readonly line: number; readonly reason: string };

/** The search budget for a typed history. It is small, because the history is judged again after every keystroke. */
const TYPED_BUDGET_STEPS = 100_000;

const optionsOf = (read: HistoryRead): CheckOptions => ({
  initial: impliedInitial(read),
  ...(read.model !== null && { model: read.model }),
});

const judgeBy = (
  read: HistoryRead,
  criteria: readonly Criterion[],
  options: CheckOptions,
): Verdicts =>
  Object.fromEntries(
    criteria.map((criterion) => [
      criterion,
      requireEvidence(criterion, judgeRead(read, criterion, options), read.history),
    ]),
  );

/** Judges a short history by every criterion. */
export const checkTypedHistory = (read: HistoryRead): Verdicts =>
  judgeBy(read, CRITERIA, { ...optionsOf(read), budgetSteps: TYPED_BUDGET_STEPS });

/**
 * Judges a recorded history by every criterion except linearizability, which `checkRecordedHistory` checks. The text must
 * parse.
 */
export const checkWeakerCriteria = (text: string): Verdicts => {
  const read = readHistory(text, null);
  return judgeBy(
    read,
    CRITERIA.filter((criterion) => criterion !== 'linearizable'),
    optionsOf(read),
  );
};

/** Returns the IDs of the operations in a verdict's counterexample, if it has one. */
export const counterexampleIn = (verdict: CriterionVerdict | undefined): readonly string[] =>
  verdict?.kind === 'violated' ? verdict.operations : [];

/** Parses and checks a recorded history, like the `check` command. */
export const checkRecordedHistory = (text: string): CheckedRecordedHistory => {
  try {
    const read = readHistory(text, null);
    requireOneVerdict(text, read);
    const { history, notRead } = read;
    const verdict = decideRecorded(text, null, read, optionsOf(read)).explain();
    return {
      kind: 'history',
      history,
      notRead,
      verdict: requireEvidence('linearizable', verdict, history),
    };
  } catch (problem) {
    if (!(problem instanceof BadInput)) throw problem;
    return { kind: 'problem', line: problem.line, reason: problem.message };
  }
};
