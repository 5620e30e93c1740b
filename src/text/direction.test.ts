import { expect, it } from 'vitest';
import { directionOf } from './direction.ts';

it.each([
  'השרת n1 שולח RequestVote אל n2, ואז מחכה לרוב.',
  'n1 שולח RequestVote',
  'n1، n2 و n3 تصوّت بعد 100 ms.',
  'c1 مقدار x=1 را می‌نویسد.',
  'The end. השרת n1 נבחר למנהיג.',
])('sets %s right to left', (text) => {
  expect(directionOf(text)).toBe('rtl');
});

it.each([
  '',
  'n1 wins term 2.',
  'n1 がリーダーになる。',
  'שלום is committed on three servers.',
  'c1 asks n2 to write x=שלום עולם.',
  'x=שלום',
])('leaves “%s” in the direction of the page', (text) => {
  expect(directionOf(text)).toBeUndefined();
});
