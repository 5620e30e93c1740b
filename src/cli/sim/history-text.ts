import {
  historyAsEdn,
  historyAsJsonLines,
  representableIn,
} from '../../check/recorded/write-history.ts';
import { historyOperationOf } from '../../check/run/run-history.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { HistoryFormat } from './arguments.ts';
import { type RunRequest, startRun } from './start-run.ts';

/** A formatted history or an error. `left` counts the operations that the format cannot represent. */
export type HistoryText =
  | { readonly kind: 'text'; readonly text: string; readonly left: number }
  | { readonly kind: 'problem'; readonly sentence: string };

/** Runs a scenario and formats its client history for `check`. */
export const historyText = (order: RunRequest, form: HistoryFormat): HistoryText => {
  try {
    const run = startRun(order);
    run.advanceTo(order.untilMicros);
    const history = representableIn(
      form,
      run.operations.flatMap((record) => historyOperationOf(record) ?? []),
    );
    return {
      kind: 'text',
      text: form === 'edn' ? historyAsEdn(history) : historyAsJsonLines(history),
      left: run.operations.length - history.length,
    };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { kind: 'problem', sentence: error.message };
  }
};
