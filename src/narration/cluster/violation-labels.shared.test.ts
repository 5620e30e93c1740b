import { expect, it } from 'vitest';
import { conformanceOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { isFinished } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { listViolationLabelProblems } from './violation-labels.testing.ts';

export const appliesTo = isFinished;

/** Together these runs violate every property, as `witnesses.shared.test.ts` checks. */
export const tests: SharedTests = (protocol, runs) => {
  it('gives each violation of safety a plain label and real evidence', () => {
    const { violations = {}, witnesses = {} } = conformanceOf(protocol);
    const all = [
      ...protocol.scenarios.map(({ scenario }) => runs.of(scenario)),
      ...(protocol.ruleScenarios?.() ?? []).map(({ rule, scenario }) =>
        runs.of({ ...scenario, rulesOff: [rule] }),
      ),
      ...[...Object.values(violations), ...Object.values(witnesses)].map((play) => play(protocol)),
    ];
    expect(all.flatMap(listViolationLabelProblems)).toEqual([]);
  });
};
