/* Records the statements of the author's code that a traced step runs. */
import type { NodeStepResult } from '../../../kit/node/step-context.ts';
import { toNote } from '../../../kit/statechart/trace/reports.ts';

/** The probes of `source/statement-probes.ts` call `$$record`, which is set only during a traced step. */
export const statementHook: { $$record: ((key: string) => unknown) | null } = { $$record: null };

/** Takes a step, and adds a report of the statements that began. */
export const withStatements = (step: () => NodeStepResult): NodeStepResult => {
  const keys = new Set<string>();
  statementHook.$$record = (key) => keys.add(key);
  try {
    const result = step();
    return { ...result, effects: [...result.effects, toNote({ statements: [...keys] })] };
  } finally {
    statementHook.$$record = null;
  }
};
