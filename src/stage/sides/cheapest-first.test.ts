import { expect, it, vi } from 'vitest';
import { cheapestFirst } from './cheapest-first.ts';

it('yields what a stable sort would, ties included', () => {
  let seed = 1;
  const below = (limit: number): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  for (let trial = 0; trial < 200; trial++) {
    const families = Array.from({ length: below(8) }, (_, family) => {
      const cost = below(6);
      const items = Array.from({ length: below(5) }, (_, index) => ({
        cost: cost + below(4),
        name: `${family} ${index}`,
      }));
      return { cost, list: () => items };
    });
    const all = families.flatMap(({ list }) => list());
    expect([...cheapestFirst(families)]).toEqual(all.toSorted((a, b) => a.cost - b.cost));
  }
});

it('does not list a family that the search never reaches', () => {
  const list = vi.fn(() => [{ cost: 5 }]);
  const [first] = cheapestFirst([
    { cost: 5, list },
    { cost: 1, list: () => [{ cost: 2 }] },
  ]);
  expect(first).toEqual({ cost: 2 });
  expect(list).not.toHaveBeenCalled();
});
