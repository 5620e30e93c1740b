import { expect, it } from 'vitest';
import { compareMarks } from './compare-marks.testing.ts';
import { HARD, ORDINARY } from './styles.testing.ts';

it.each(Object.entries(ORDINARY))('marks every step exactly, with %s', async (_, source) => {
  const counts = await compareMarks(source, [1]);
  expect(counts).toMatchObject({ enclosing: 0, wrong: 0, untraced: 0, states: ['exact'] });
  expect(counts.exact).toBeGreaterThan(10);
});

it.each(Object.entries(HARD))(
  'marks enclosing places and no wrong one, with %s',
  async (_, source) => {
    const counts = await compareMarks(source, [1]);
    expect(counts).toMatchObject({ wrong: 0, untraced: 0 });
    expect(counts.states).not.toContain('wrong');
    expect(counts.enclosing).toBeGreaterThan(10);
  },
);
