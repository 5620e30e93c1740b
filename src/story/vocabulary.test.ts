import { expect, it } from 'vitest';
import { citing, defineProtocol, defineRules, invariant } from '../kit/index.ts';

it('resolves rules and properties without a prefix in a protocol’s own stories', () => {
  const { scenarios, ruleScenarios } = defineProtocol<{ state: object; message: { type: 'ping' } }>(
    {
      id: 'demo',
      initialState: () => ({}),
      states: { running: {} },
      rules: defineRules('demo', citing('A paper'), {
        majority: { title: 'Majority', section: '§1', claim: 'A decision needs a majority.' },
      }),
      invariants: [invariant('agreement', () => true), invariant('convergence', () => true)],
      stories: `# split: A split (ends 1 s)
without Majority violates agreement
expect convergence`,
    },
  );
  expect(scenarios[0]?.scenario).toMatchObject({
    rulesOff: ['demo/majority'],
    // An exact ID takes precedence over an abbreviation.
    expectations: [
      { verdict: 'convergence', holds: true },
      { verdict: 'demo/agreement', holds: false },
    ],
  });
  expect(ruleScenarios?.()).toMatchObject([{ rule: 'demo/majority', breaks: 'demo/agreement' }]);
});
