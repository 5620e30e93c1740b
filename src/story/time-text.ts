import type { Micros, MicrosRange } from '../sim/time.ts';
import { excerpt } from './names.ts';
import { normalizeNumber, type Reader, StorySyntaxError } from './tokens.ts';

const UNITS: readonly (readonly [RegExp, Micros])[] = [
  [/^(?:[µμu]|micro)s(?:ec(?:ond)?s?)?$/, 1],
  [/^(?:m|milli)s(?:ec(?:ond)?s?)?$/, 1_000],
  [/^s(?:ec(?:ond)?s?)?$/, 1_000_000],
  [/^min(?:ute)?s?$/, 60_000_000],
  [/^h(?:(?:ou)?rs?)?$/, 3_600_000_000],
];

const QUANTITY = /^(\d[\d_]*(?:[.,]\d+)?|\.\d+)(\p{L}*)/u;
/** The numbers, units and separators of `1h30min` or `8-14ms`. */
const PIECES = /\.\.|\d[\d_]*(?:[.,]\d+)?|\.\d+|\p{L}+|./gu;
const A_TIME = 'a time such as "12 ms" or "1.5 s"';

/** Formats a fixed-point number without trailing zeros: 1500 with 3 digits is `1.5`. */
const decimal = (value: number, digits: number): string => {
  const scale = 10 ** digits;
  const fraction = String(value % scale)
    .padStart(digits, '0')
    .replace(/0+$/, '');
  return `${Math.floor(value / scale)}${fraction === '' ? '' : `.${fraction}`}`;
};

/** Formats a time exactly: `12 ms`, `0.2 ms`, `1.5 s`. */
export const printTime = (micros: Micros): string =>
  micros < 1_000_000 ? `${decimal(micros, 3)} ms` : `${decimal(micros, 6)} s`;

/** Formats a time range: `8 ms to 14 ms`, or `10 ms` if both ends are equal. */
export const printRange = ([minimum, maximum]: MicrosRange): string =>
  minimum === maximum ? printTime(minimum) : `${printTime(minimum)} to ${printTime(maximum)}`;

const unitOf = (word: string | null): Micros | undefined =>
  UNITS.find(([pattern]) => pattern.test(word ?? ''))?.[1];

const toMicros = (number: string, unit: string): Micros => {
  const scale = unitOf(unit) ?? Number.NaN;
  const [whole = '', fraction = ''] = normalizeNumber(number).split('.');
  // Scales the digits as an integer to avoid rounding errors: 4.1 ms is 41 tenths.
  const micros = (Number(whole + fraction) * scale) / 10 ** fraction.length;
  if (!Number.isSafeInteger(micros)) {
    throw new StorySyntaxError(`${number} ${unit} is finer than a microsecond, or too long.`);
  }
  return micros;
};

/** Returns whether a time comes next: `12 ms` or `12ms`. */
export const isTimeNext = (reader: Reader, ahead = 0): boolean => {
  const [, number, unit] = QUANTITY.exec(reader.keyword(ahead) ?? '') ?? [];
  return number !== undefined && unitOf(unit || reader.keyword(ahead + 1)) !== undefined;
};

/** Reads a number and its unit, which is empty if none follows. */
const readQuantity = (reader: Reader): readonly [number: string, unit: string] => {
  if (!QUANTITY.test(reader.keyword() ?? '')) reader.fail(A_TIME);
  reader.splitWord(PIECES);
  const number = reader.matching(QUANTITY, A_TIME);
  reader.splitWord(PIECES, (first) => unitOf(first) !== undefined);
  return [number, unitOf(reader.keyword()) === undefined ? '' : reader.matching(/./, A_TIME)];
};

/** Completes a time that may go on in smaller units: `5 h 30 min`. */
const finishTime = (reader: Reader, [number, unit]: readonly [string, string]): Micros => {
  if (unit === '') {
    if (number === '0') return 0;
    const next = reader.word();
    const found = next === null ? '' : ` (${excerpt(next)} is not one)`;
    throw new StorySyntaxError(`${number} needs a unit${found}. Use µs, ms, s, min or h.`);
  }
  const micros = toMicros(number, unit);
  if (!isTimeNext(reader)) return micros;
  const rest = readQuantity(reader);
  if ((unitOf(rest[1]) ?? 0) >= (unitOf(unit) ?? 0)) {
    throw new StorySyntaxError('Two times follow each other. Write a range as "8 ms to 14 ms".');
  }
  return micros + finishTime(reader, rest);
};

/** Reads a time: `12 ms`, `1.5 seconds`, `5 h 30 min`. */
export const readTime = (reader: Reader): Micros => finishTime(reader, readQuantity(reader));

/** Reads a time or a range: `8 ms to 14 ms`, `8-14 ms`. */
export const readRange = (reader: Reader): MicrosRange => {
  const takeSeparator = (): boolean => reader.take('to', '-', '..');
  const first = readQuantity(reader);
  if (first[1] === '' && takeSeparator()) {
    const last = readQuantity(reader);
    const maximum = finishTime(reader, last);
    return [finishTime(reader, [first[0], last[1]]), maximum];
  }
  const minimum = finishTime(reader, first);
  return [minimum, takeSeparator() ? readTime(reader) : minimum];
};
