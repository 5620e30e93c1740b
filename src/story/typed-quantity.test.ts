import fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatQuantity, parseQuantity } from '../text/quantity.ts';
import { readPercent } from './parameter-value.ts';
import { readAnyTime } from './time-text.ts';
import { Reader, tokenize } from './tokens.ts';

const parse = (text, unit, maximum = 1e12) => parseQuantity(text, { minimum: 0, maximum, unit });

it.each([
  ['1s', 'ms', 1000],
  ['50', 'ms', 50],
  ['1 min 3,5 s', 'ms', 63_500],
  ['\u200e1.5\u00a0S ', 'ms', 1500],
  ['2ms', 'µs', 2000],
  ['0,2', '%', 0.2],
  ['20%', '%', 20],
  ['２０％', '%', 20],
  ['five', undefined, 5],
  ['1,000,000', undefined, 1e6],
  ['1 byte', 'bytes', 1],
  ['100 Mbit/s', 'Mbit/s', 100],
])('reads %s in a field of %s as %s', (text, unit, value) => {
  expect(parse(text, unit)).toBe(value);
});

it.each([
  ['1,200', 'ms', 'is ambiguous. Write 1200 or 1.200.'],
  ['1,000', undefined, 'is ambiguous. Write 1000 or 1.'],
  ['1.000', undefined, 'is ambiguous. Write 1000 or 1.'],
  ['1,200', undefined, 'is ambiguous. Write 1200.'],
  ['20%', 'ms', 'is not a time'],
  ['8-14', 'ms', 'is not a time'],
  ['1:30', 'ms', 'is not a time'],
  ['1m', 'ms', 'is not a time'],
  ['0.0001', 'ms', 'is finer than a microsecond'],
  ['1s', 'ms', 'Enter 0 to 100 ms.'],
  ['-5', '%', 'Enter 0 to 100%.'],
  ['1s', '%', 'is not a percentage'],
  ['1/5', '%', 'is not a percentage'],
  ['1 kB', 'bytes', 'is not a number of bytes'],
  ['2³', undefined, 'is not a number'],
  ['0x10', undefined, 'is not a number'],
  ['2.5', undefined, 'is not a whole number'],
  [' ', undefined, 'Enter a number.'],
  ['9'.repeat(200), undefined, 'is too long'],
])('refuses %s in a field of %s', (text, unit, why) => {
  expect(parse(text, unit, 100)).toContain(why);
});

it.each([
  ['µs', ['ms', 's', 'sec', 'seconds', 'min', 'MS'], readAnyTime],
  ['%', ['%', 'ppm', ' percent'], (reader) => readPercent(reader, true)],
])('agrees with a story in a field of %s', (unit, units, read) => {
  const spelling = fc.tuple(
    fc.nat(999),
    fc.constantFrom('', '.5', '.25', '.125'),
    fc.constantFrom('', ' '),
    fc.constantFrom(...units),
  );
  fc.assert(
    fc.property(spelling, (parts) => {
      expect(parse(parts.join(''), unit)).toBe(read(new Reader(tokenize(parts.join('')))));
    }),
  );
});

it('formats a number without rounding noise', () => {
  expect([formatQuantity(0.1 + 0.2, 'ms'), formatQuantity(20, '%')]).toEqual(['0.3 ms', '20%']);
});
