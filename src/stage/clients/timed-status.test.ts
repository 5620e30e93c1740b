import { expect, it } from 'vitest';
import { CARD_SIZES, clientPlacement } from '../layout/client-placement.ts';
import { layoutCard } from './card-layout.ts';
import { layoutTimedStatus } from './timed-status.ts';

const CARD = { subject: 'x', values: ['tea'], difference: null, earlier: null, reason: null };

const layOut = (changes, time, size = CARD_SIZES[0]) => {
  const card = { ...CARD, ...changes };
  const { statusLine } = layoutCard('c1', card, 0, clientPlacement({ x: 0, y: 0 }, size));
  return layoutTimedStatus(card, statusLine, time);
};

it.each([
  ['done', 'saved', 'saved in'],
  ['waiting', 'saving…', 'saving…'],
  ['refused', 'refused', 'refused in'],
  ['unknown', 'outcome unknown', 'gave up after'],
])('gives a card that is %s its time, in every size', (state, status, words) => {
  expect(layOut({ state, status }, '900 ms').words).toBe(words);
  for (const size of CARD_SIZES) {
    const { width, x } = layOut({ state, status }, '42 ms', size).text;
    expect(x + width).toBeLessThan(size.width);
  }
});

it('leaves out the time rather than the value that a read contradicts', () => {
  const card = { state: 'read', status: 'read', difference: 'was milk' };
  expect(layOut(card, '21 ms').words).toContain('was milk');
  expect(layOut(card, '21 ms', CARD_SIZES.at(-1))).toBeNull();
});
