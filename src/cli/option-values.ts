import { limits } from '../scenario/schema/schema.ts';
import type { Micros } from '../sim/data/time.ts';
import type { ParameterValue } from '../sim/protocol/protocol-setup.ts';
import { parseTime } from '../story/parse-time.ts';
import { UsageError } from './command.ts';

/** Parses a time such as `10s`, `250 ms` or `2min`. Returns null if it is malformed, zero or too long. */
export const parseDuration = (text: string): Micros | null => {
  const micros = text.includes(':') ? 0 : (parseTime(text.replace(/\s+/g, ' ')) ?? 0);
  return micros > 0 && micros <= limits.micros ? micros : null;
};

/** The longest time that can be given, in minutes. */
const maxMinutes = limits.micros / 60_000_000;

/** Splits a comma-separated list. */
export const parseList = (text = ''): readonly string[] =>
  text
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');

/** Parses an integer option within a range, or returns the fallback if it is absent. */
export const parseInteger = <Fallback extends number | null>(
  name: string,
  text: string | undefined,
  [min, max]: readonly [min: number, max: number],
  fallback: Fallback,
): number | Fallback => {
  if (text === undefined) return fallback;
  const number = /^\d{1,10}$/.test(text) ? Number(text) : -1;
  if (number >= min && number <= max) return number;
  throw new UsageError(`--${name} must be a whole number from ${min} to ${max}, not "${text}".`);
};

/** Parses `--until`, or returns null if it is absent. */
export const parseUntil = (text: string | undefined): Micros | null => {
  if (text === undefined) return null;
  const micros = parseDuration(text);
  if (micros !== null) return micros;
  throw new UsageError(
    `--until must be a time such as 10s, 250ms or 2min, at most ${maxMinutes} min, not "${text}".`,
  );
};

export const MAX_SEED = 4_294_967_295;
const MAX_SEEDS = 1_000_000;

/** An inclusive range of seeds. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/** Parses a seed or a range such as `1..1000`. */
export const parseSeeds = (name: string, text: string): SeedRange => {
  const match = /^(\d{1,10})(?:\.\.(\d{1,10}))?$/.exec(text);
  const first = Number(match?.[1]);
  const last = Number(match?.[2] ?? match?.[1]);
  if (first <= last && last <= MAX_SEED && last - first < MAX_SEEDS) return { first, last };
  throw new UsageError(
    `--${name} must be a whole number from 0 to ${MAX_SEED}, or a range of at most ${MAX_SEEDS} such as 1..1000, not "${text}".`,
  );
};

/** Parses `name=value`, where the value is a number, a boolean (also on or off), a time or a word. */
export const parseSetting = (
  text: string,
): { readonly name: string; readonly value: ParameterValue } | null => {
  const [, name, value] = /^([A-Za-z]\w{0,63})=(.*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) return null;
  if (['true', 'on'].includes(value)) return { name, value: true };
  if (['false', 'off'].includes(value)) return { name, value: false };
  if (/^-?\d{1,15}(\.\d{1,9})?$/.test(value)) return { name, value: Number(value) };
  return { name, value: parseDuration(value) ?? value };
};

/** Checks the form of the values of `--set`. Their meaning depends on the protocol. */
export const checkSettings = (settings: readonly string[] = []): readonly string[] => {
  // Some real systems put a colon or a space after the name.
  const invalid = settings.find((text) => !/.[=: ]/.test(text));
  if (invalid !== undefined) throw new UsageError(`--set must be name=value, not "${invalid}".`);
  return settings;
};
