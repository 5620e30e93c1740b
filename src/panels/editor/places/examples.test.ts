import { expect, it } from 'vitest';
import { EXAMPLES } from '../../../tools/slips/examples.testing.ts';
import { compareMarks } from './compare-marks.testing.ts';

it.each(EXAMPLES)('marks every step of %s exactly', async (_, source) => {
  const counts = await compareMarks(source, [1, 2]);
  expect(counts).toMatchObject({ enclosing: 0, wrong: 0, untraced: 0, states: ['exact'] });
  expect(counts.exact).toBeGreaterThan(5);
});
