import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { randomRun } from './every-folder/folders.ts';
import type { SharedTests } from './every-folder/shared-runs.ts';
import { runOf } from './scenario-runs.ts';

export const appliesTo = ({ manualOperations }: Protocol): boolean =>
  manualOperations !== undefined;

export const tests: SharedTests = (protocol) => {
  const manual = protocol.manualOperations ?? [];

  it('stay out of the default workload', () => {
    const kinds = randomRun(protocol, 1).clients.flatMap(({ workload }) => workload?.operations);
    expect(kinds.filter((kind) => manual.includes(kind))).toEqual([]);
  });

  it('are answered under random faults, and violate no guarantee', () => {
    const answered = new Set<string>();
    for (const seed of [1, 2, 3]) {
      const run = runOf(protocol, randomRun({ ...protocol, manualOperations: [] }, seed));
      for (const { answeredBy, operation } of run.operations)
        if (answeredBy !== null) answered.add(operation.kind);
      const broken = judgeRun(run).filter(({ holds, promised }) => promised && holds === false);
      expect(broken, `seed ${seed}`).toEqual([]);
    }
    expect(manual.filter((kind) => !answered.has(kind))).toEqual([]);
  });
};
