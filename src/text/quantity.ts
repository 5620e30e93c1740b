import { excerpt } from './characters.ts';
import { NUMBER_WORDS, withDecimalPoint } from './numbers.ts';
import { nanosIn, parseExactTime, roundToMicros } from './time.ts';

/** What a field for a number accepts. Its bounds are inclusive, and in its unit. */
export interface QuantityRule {
  readonly minimum: number;
  readonly maximum: number;
  /** Written after the number: `ms`, `%`. */
  readonly unit?: string;
  /** With a whole step, a number must be whole unless it is a time or a percentage. The default is 1. */
  readonly step?: number;
}

const MAX_LENGTH = 120;
const AMOUNT_AND_UNIT = /^([+-]?(?:\d[\d_,]*(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?|[a-z]+) ?(.*)$/;

/** In a field for a whole number, a comma or a point before three digits may separate thousands. */
const GROUPED = /^([+-]?[1-9]\d{0,2})[.,](\d{3})$/;

/** Says how many of a typed unit make one percent. */
const PER_PERCENT = new Map([
  ['percent', 1],
  ['ppm', 10_000],
]);

const readTime = (text: string, unit: string, nanos: number): number | string => {
  const time = parseExactTime(text, unit);
  if (time?.form !== 'duration') return `is not a time. Write it as in 50 ${unit} or 1.5 s`;
  const { isExact, micros } = roundToMicros(time);
  return isExact ? (micros * 1_000) / nanos : 'is finer than a microsecond';
};

/** Returns a number in the rule's unit, or the rest of a sentence that says what is wrong with the text. */
const readAmount = (text: string, { step = 1, unit = '' }: QuantityRule): number | string => {
  const [, amount = '', typedUnit = ''] = AMOUNT_AND_UNIT.exec(text) ?? [];
  const nanos = nanosIn(unit);
  const [, thousands, rest = ''] = GROUPED.exec(amount) ?? [];
  if (thousands && nanos === undefined && unit !== '%' && Number.isInteger(step))
    return `is ambiguous. Write ${thousands}${rest}${Number(rest) === 0 ? ` or ${thousands}` : ''}`;
  if (withDecimalPoint(amount.replace(/^[+-]/, '')) === null)
    return `is ambiguous. Write ${amount.replace(',', '')} or ${amount.replace(',', '.')}`;
  if (nanos !== undefined) return readTime(text, unit, nanos);
  const number = NUMBER_WORDS.includes(amount)
    ? NUMBER_WORDS.indexOf(amount)
    : Number(withDecimalPoint(amount) || Number.NaN);
  const hasOwnUnit = typedUnit === '' || [typedUnit, `${typedUnit}s`].includes(unit.toLowerCase());
  if (unit === '%') {
    const percent = number / (hasOwnUnit ? 1 : (PER_PERCENT.get(typedUnit) ?? Number.NaN));
    return Number.isNaN(percent)
      ? 'is not a percentage. Write it as in 20 or 0.5%'
      : Number(percent.toPrecision(15));
  }
  if (Number.isNaN(number) || !hasOwnUnit) return `is not a number${unit && ` of ${unit}`}`;
  return Number.isInteger(number) || !Number.isInteger(step) ? number : 'is not a whole number';
};

/**
 * Reads a number as a story spells it, such as `1s`, `0,2` or `20%`. A bare number has the rule's unit.
 * Returns the number in that unit, or a sentence that says why it is refused.
 */
export const parseQuantity = (typed: string, rule: QuantityRule): number | string => {
  if (typed.length > MAX_LENGTH) return `${excerpt(typed)} is too long for a number.`;
  const text = typed
    .replace(/\p{Cf}/gu, '')
    // Full-width digits only: normalising everything would turn 10³ into 103.
    .replace(/[！-～]/g, (character) => character.normalize('NFKC'))
    .replace(/\s+/g, ' ')
    .replace(/[−–]/, '-')
    .trim();
  if (text === '') return 'Enter a number.';
  const { maximum, minimum, unit } = rule;
  const amount = readAmount(text.toLowerCase(), rule);
  if (typeof amount === 'string') return `${excerpt(text)} ${amount}.`;
  if (amount >= minimum && amount <= maximum) return amount || 0;
  return `${excerpt(text)} is out of range. Enter ${minimum} to ${formatQuantity(maximum, unit)}.`;
};

/** Formats a number without rounding noise, and with its unit if one is given: `0.3 ms`, `20%`. */
export const formatQuantity = (value: number, unit = ''): string =>
  `${Number(value.toPrecision(12))}${unit === '' || unit === '%' ? '' : ' '}${unit}`;
