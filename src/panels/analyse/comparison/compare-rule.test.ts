import { describe, expect, it } from 'vitest';
import { raft } from '../../../protocols/raft/index.ts';
import { pageSession } from '../../../session/store.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { comparisonEndMicros, openRuleComparison, withRuleSwitched } from './compare-rule.ts';

const rule = 'raft/commit-only-own-term';
const figure8 = (): Scenario => {
  const found = raft.ruleScenarios?.().find((each) => each.rule === rule);
  if (found === undefined) throw new Error('The rule has no scenario.');
  return found.scenario;
};

describe('the same scenario with a rule on or off', () => {
  it('differs in nothing else, and expects nothing', () => {
    const { expectations: _expectations, ...rest } = figure8();
    expect(withRuleSwitched(figure8(), rule, true)).toEqual(rest);
    expect(withRuleSwitched(figure8(), rule, false)).toEqual({ ...rest, rulesOff: [rule] });
  });

  it('leaves other rules as they are', () => {
    const scenario = { ...figure8(), rulesOff: ['raft/majority', rule] };
    expect(withRuleSwitched(scenario, rule, true).rulesOff).toEqual(['raft/majority']);
    expect(withRuleSwitched(scenario, rule, false).rulesOff).toEqual(['raft/majority', rule]);
  });
});

describe('how far two runs are compared', () => {
  const long = { ...figure8(), script: [], untilMicros: 3_600_000_000 };

  it('is to their end', () => {
    expect(comparisonEndMicros(figure8(), 0)).toBe(figure8().untilMicros);
  });

  it('is a while past the last action and the time played, for long runs', () => {
    expect(comparisonEndMicros(long, 5_000_000)).toBe(8_000_000);
    const script = [{ atMicros: 9_000_000, intervention: { kind: 'heal' } as const }];
    expect(comparisonEndMicros({ ...long, script }, 5_000_000)).toBe(12_000_000);
  });
});

describe('a comparison', () => {
  it('ends when something else is opened', () => {
    pageSession.open(raft, figure8(), 0, { isPausePressed: true });
    openRuleComparison(raft, figure8(), rule);
    expect(pageSession.store.getState().compared?.sides).toHaveLength(2);
    pageSession.open(raft, { ...figure8(), seed: 2 }, 0, { isPausePressed: true });
    expect(pageSession.store.getState().compared).toBeNull();
  });
});
