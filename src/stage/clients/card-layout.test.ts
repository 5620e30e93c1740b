import fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatRegion } from '../../sim/scenario/regions.ts';
import { WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { CARD_SIZES, cardSizeOf, clientPlacement } from '../layout/client-placement.ts';
import { hasRoomForRegionName, layoutCard, layoutRegionLabel } from './card-layout.ts';

const PLACES = CARD_SIZES.map((size) => clientPlacement({ x: 0, y: 0 }, size));
const READ = {
  subject: 'x',
  state: 'read',
  status: 'read',
  difference: null,
  earlier: null,
  reason: null,
};

const textsOf = (card, place = PLACES[0]) =>
  layoutCard('c1', { ...READ, ...card }, 0, place).texts.map(({ text }) => text);

it('puts siblings side by side, and long ones on a line each', () => {
  expect(textsOf({ values: ['milk', 'cocoa'] })).toEqual(['x', 'milk', '|', 'cocoa', 'read']);
  expect(textsOf({ subject: 'cart', values: ['book', 'book+pen+cup'] })).toEqual([
    'cart',
    'book',
    'book+pen+cup',
    'read',
  ]);
});

it('shortens the words around a changed value before the value', () => {
  const card = { values: ['tea'], difference: 'was milk' };
  expect([0, 2].map((index) => textsOf(card, PLACES[index]).at(-1))).toEqual([
    'read, was milk',
    'was milk',
  ]);
});

it('keeps any text inside the card, legible and clear of other text', () => {
  const word = fc.oneof(
    fc.string({ minLength: 1 }),
    fc.string({ minLength: 1, maxLength: 64, size: 'max' }),
    fc.constantFrom('🍵'.repeat(20), '茶'.repeat(20)),
  );
  const data = { subject: fc.string(), values: fc.array(word, { maxLength: 12 }) };
  const cards = fc.record({
    ...data,
    difference: fc.option(word),
    earlier: fc.option(fc.record(data), { freq: 2 }),
  });
  fc.assert(
    fc.property(
      cards,
      fc.constantFrom(...PLACES),
      fc.nat(2),
      fc.boolean(),
      (card, place, queued, hasRegion) => {
        const showsRegion =
          hasRegion && hasRoomForRegionName('c1', 'California', place, card.values);
        const texts = [
          ...layoutCard('c1', { ...READ, ...card }, queued, place, showsRegion ? 'California' : '')
            .texts,
          ...(showsRegion ? [layoutRegionLabel('c1', 'California', place)] : []),
        ];
        for (const each of texts) {
          expect(each.text.isWellFormed()).toBe(true);
          expect(each.size).toBeGreaterThanOrEqual(14);
          expect(each.width).toBeGreaterThan(0);
          expect(each.x + each.width).toBeLessThanOrEqual(place.width);
          expect(each.y).toBeLessThan(cardSizeOf(place).height);
          expect(
            texts.filter(({ x, y }) => y === each.y && x >= each.x && x < each.x + each.width - 1),
          ).toEqual([each]);
        }
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

it.each(WORLD_REGIONS.map(formatRegion))(
  'writes %s whole, and shortens no value for it',
  (region) => {
    for (const place of PLACES.slice(0, -1)) {
      expect(hasRoomForRegionName('c1', region, place, ['1'])).toBe(true);
      expect(layoutRegionLabel('c1', region, place).text).toBe(region);
      for (const value of ['1', 'tea', 'milk', 'cocoa']) {
        const shown = hasRoomForRegionName('c1', region, place, [value]) ? region : '';
        const { texts } = layoutCard('c1', { ...READ, values: [value] }, 0, place, shown);
        expect(texts.map(({ text }) => text)).toContain(value);
      }
    }
  },
);
