import { expect, it } from 'vitest';
import { countStepsByMarkAccuracy } from '../../panels/editor/places/compare-marks.testing.ts';
import { EXAMPLES } from '../slips/examples.testing.ts';

it.each(EXAMPLES)('marks every step of %s exactly', async (_, source) => {
  const counts = await countStepsByMarkAccuracy(source, [1, 2]);
  expect(counts).toMatchObject({ enclosing: 0, wrong: 0, untraced: 0, states: ['exact'] });
  expect(counts.exact).toBeGreaterThan(5);
});
