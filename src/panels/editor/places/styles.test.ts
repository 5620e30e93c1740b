import { expect, it } from 'vitest';
import { countStepsByMarkAccuracy } from './compare-marks.testing.ts';
import { OBSCURE_STYLE_FILES, ORDINARY_STYLE_FILES } from './styles.testing.ts';

it.each(Object.entries(ORDINARY_STYLE_FILES))(
  'marks every step exactly, with %s',
  async (_, source) => {
    const counts = await countStepsByMarkAccuracy(source, [1]);
    expect(counts).toMatchObject({ enclosing: 0, wrong: 0, untraced: 0, states: ['exact'] });
    expect(counts.exact).toBeGreaterThan(10);
  },
);

it.each(Object.entries(OBSCURE_STYLE_FILES))(
  'marks enclosing places and no wrong one, with %s',
  async (_, source) => {
    const counts = await countStepsByMarkAccuracy(source, [1]);
    expect(counts).toMatchObject({ wrong: 0, untraced: 0 });
    expect(counts.states).not.toContain('wrong');
    expect(counts.enclosing).toBeGreaterThan(10);
  },
);
