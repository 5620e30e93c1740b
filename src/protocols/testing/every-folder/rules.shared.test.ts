import { describe, expect, it } from 'vitest';
import { verdictOf } from '../scenario-runs.ts';
import { defaultsOf } from './folders.ts';
import type { SharedTests } from './shared-runs.ts';

/** Matches non-values, missing names, overlong fractions and `n2 …, but n2 …`. */
const badWording =
  /undefined|NaN|\bnull\b(?! request)|\[object| {2}|\d\.\d{7}|^([nc]\d+) (?!and)[^.;:,]*, (but|and|though) \1 /;

export const tests: SharedTests = (protocol, runs) => {
  const ruleScenarios = protocol.ruleScenarios?.() ?? [];

  it('has a scenario for every rule that shows what it protects', () => {
    const rules = protocol.rules.map(({ id }) => id);
    expect(ruleScenarios.map(({ rule }) => rule).toSorted()).toEqual(rules.toSorted());
  });

  describe.each(ruleScenarios)('$rule', ({ rule, breaks, scenario }) => {
    it(`without it, ${breaks} is violated`, () => {
      const run = runs.of({ ...scenario, rulesOff: [rule] });
      expect(verdictOf(run, breaks)).toBe(false);
      for (const { violation } of run.broken) expect(violation.sentence).not.toMatch(badWording);
    });

    it(`with it, ${breaks} holds, and so do all of the protocol’s guarantees`, () => {
      const run = runs.of({ ...scenario, rulesOff: [] });
      expect(verdictOf(run, breaks)).toBe(true);
      const broken = run.broken.map(({ monitor }) => monitor.id);
      const given = { ...defaultsOf(protocol), ...scenario.parameters };
      // Properties that the protocol does not guarantee may still be violated.
      const admitted = protocol.guarantees.filter(
        ({ holds, parameters = {} }) =>
          !holds && Object.entries(parameters).every(([name, value]) => given[name] === value),
      );
      expect(broken.filter((id) => !admitted.some(({ verdict }) => verdict === id))).toEqual([]);
    });
  });
};
