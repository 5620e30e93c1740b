import { expect, it } from 'vitest';
import { openComparison } from '../../../session/comparison/open-comparison.ts';
import { SPLIT_PAXOS_DELIVERIES, startScript } from '../../../session/testing/changed-scripts.ts';
import { comparisonWithOriginal } from './compare-original.ts';

it('pairs an order of deliveries with those that the original also has', async () => {
  const comparison = comparisonWithOriginal(await startScript(SPLIT_PAXOS_DELIVERIES));
  const [changed, original] = comparison.sides;
  expect(original.scenario.changes).toBeUndefined();
  expect(original.scenario.script.length).toBeLessThan(changed.scenario.script.length);
  const { player, summary } = await openComparison(comparison);
  expect(player?.steps.at(-1)?.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^“Agreement” is violated/),
    expect.stringMatching(/^No property is violated/),
  ]);
  expect(summary).toContain('The runs part at 0.040');
});
