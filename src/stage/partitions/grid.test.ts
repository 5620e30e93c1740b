import { expect, it } from 'vitest';
import { GRID_CELL_SIZE, StageCellGrid } from './grid.ts';

const grid = new StageCellGrid({ width: 1_016, height: 496 });
const REACH = 4 * GRID_CELL_SIZE;

it.each([3, 61, 997, 2_503])(
  'measures distances within a reach as a whole flood does, and visits few other cells (step %i)',
  (step) => {
    const sources = Array.from({ length: 6 }, (_, index) => (index * index * step) % grid.count);
    const whole = grid.grow(sources, () => false).distances;
    const near = grid.distancesFrom(sources, REACH);
    const capped = (distance: number): number => Math.min(distance, REACH);
    expect(near.map(capped)).toEqual(whole.map(capped));
    expect(near.filter(Number.isFinite).length).toBeLessThan(grid.count / 10);
  },
);
