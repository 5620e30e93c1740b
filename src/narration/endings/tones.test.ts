import { expect, it } from 'vitest';
import { summariseEnding } from './summary.ts';

const toneOf = (result, more = {}) =>
  summariseEnding({
    fates: [
      {
        request: { operation: { kind: 'put' } },
        result: {
          reply: 'ok',
          effect: 'done',
          label: 'Word',
          holders: null,
          missing: [],
          ...result,
        },
      },
    ],
    allows: () => false,
    condition: { isImplied: true },
    ...more,
  }).tone;

it.each([
  ['good', {}],
  ['good', { effect: 'superseded' }],
  ['neutral', { effect: 'discarded', reply: 'unknown' }],
  ['caution', { effect: 'pending', reply: 'unknown' }],
  ['caution', { holders: { running: [], crashed: ['n1'] } }],
  ['caution', { missing: ['n2'] }],
  ['bad', { effect: 'discarded' }],
  ['bad', { effect: 'lost' }],
])('gives the tone %s to a write with %j', (tone, result) => {
  expect(toneOf(result)).toBe(tone);
});

it('lets a violation or the cluster’s condition spoil a good result', () => {
  const finding = { monitor: { title: 'Agreement' }, violation: { sentence: '' } };
  expect(toneOf({}, { violation: finding })).toBe('bad');
  expect(toneOf({}, { lapse: finding })).toBe('caution');
  expect(toneOf({}, { condition: { harm: 'damage' } })).toBe('bad');
});
