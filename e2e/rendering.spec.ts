import { countScenes } from '../src/tools/bench/rendering.ts';
import { expect, test } from './fixtures.ts';

/** About 15% above the measured counts, which differ by a few percent between runs. */
const BUDGETS = {
  write: { restyled: 850, forcedLayouts: 7, paints: 215 },
  explanation: { restyled: 600, forcedLayouts: 5, paints: 185 },
  ending: { restyled: 190, forcedLayouts: 3, paints: 50 },
  election: { restyled: 610, forcedLayouts: 5, paints: 125 },
  leader: { restyled: 330, forcedLayouts: 4, paints: 70 },
  partition: { restyled: 1_560, forcedLayouts: 9, paints: 275 },
  pair: { restyled: 880, forcedLayouts: 4, paints: 365 },
};

test('a write, an election, a partition and a pair stay within their budgets for rendering', async ({
  baseURL,
  browser,
}) => {
  test.slow();
  const scenes = await countScenes(browser, baseURL);
  for (const [scene, budgets] of Object.entries(BUDGETS))
    for (const [name, budget] of Object.entries(budgets)) {
      const count = scenes[scene][name];
      // Printed so that a budget can be lowered to it.
      process.stdout.write(`${scene}, ${name}: ${count} of ${budget}\n`);
      expect.soft(count, `${scene}, ${name}`).toBeLessThanOrEqual(budget);
      if (name !== 'forcedLayouts') expect.soft(count, `${scene}, ${name}`).toBeGreaterThan(0);
    }
});
