import { expect, it } from 'vitest';
import { loadAlgorithm } from './load-algorithm.ts';

it('lists a rule under other modes if only their pseudocode has it', async () => {
  const { otherRules, rules } = await loadAlgorithm('mutual-exclusion');
  expect(rules.map(({ id }) => id)).toEqual(['mutual-exclusion/grant-one']);
  expect(otherRules.map(({ id }) => id)).toContain('mutual-exclusion/break-ties');
});

it('names the variant that its pseudocode shows', async () => {
  expect((await loadAlgorithm('mutual-exclusion')).variant).toMatch(/central/i);
});
