import { catalogue } from 'virtual:catalogue';
import { expect, it } from 'vitest';
import { openFigure } from '../chapter/load-figure.ts';
import { loadIntroduction } from './load-introduction.ts';

it.each(catalogue.map(({ id }) => id))(
  'the figure of %s opens after something has happened',
  async (id) => {
    const { figure, part } = await loadIntroduction(id);
    const { player } = await openFigure(figure, part, figure.opening);
    const { index } = player.store.getState();
    expect(index).toBeGreaterThan(0);
    expect(index).toBeLessThan(player.steps.length - 1);
  },
);
