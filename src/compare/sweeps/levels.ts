import { quoted } from '../../scenario/wording.ts';
import type { FactorLevel, Json } from '../../sim/protocol/sweep.ts';

/*
 * Parses a factor's levels as users type them: `1 ms, 10 ms, 25 ms`. An unknown level is
 * interpolated from two known ones, provided that all their settings are linear in their labels'
 * numbers.
 */

const number = /\d+(?:\.\d+)?/g;

const numbersIn = (label: string): readonly number[] => (label.match(number) ?? []).map(Number);

/** Returns a label with its numbers masked. */
const wordsIn = (label: string): string => label.replace(number, '#').replace(/\s+/g, ' ').trim();

const rounded = (value: number): number => Math.round(value * 1e9) / 1e9;

/** Interpolates between two values. Returns undefined if they differ in anything but numbers. */
const between = (from: Json, to: Json, share: number): Json | undefined => {
  if (typeof from === 'number' && typeof to === 'number')
    return rounded(from + (to - from) * share);
  if (Array.isArray(from) && Array.isArray(to) && from.length === to.length) {
    const items = from.map((item: Json, place) => between(item, to[place], share));
    return items.includes(undefined) ? undefined : items;
  }
  return JSON.stringify(from) === JSON.stringify(to) ? from : undefined;
};

const levelBetween = (
  from: FactorLevel,
  to: FactorLevel,
  share: number,
  label: string,
): FactorLevel | null => {
  const entries = Object.entries(from.set).map(
    ([path, part]) => [path, between(part, to.set[path], share)] as const,
  );
  const isWhole = Object.keys(to.set).length === entries.length;
  if (!isWhole || entries.some(([, part]) => part === undefined)) return null;
  const value = between(from.value, to.value, share);
  return {
    label,
    ...(typeof value === 'number' ? { value } : {}),
    set: Object.fromEntries(entries),
  };
};

/** Returns the level that a user typed, or null if it cannot be derived from the known levels. */
const levelCalled = (typed: string, known: readonly FactorLevel[]): FactorLevel | null => {
  const [first] = known;
  const words = first === undefined ? '' : wordsIn(first.label);
  // A bare number takes the unit of the other levels.
  const label = wordsIn(typed) === '#' && words.startsWith('#') ? words.replace('#', typed) : typed;
  const same = known.find((level) => level.label === label);
  if (same !== undefined) return same;
  const other = known.find(
    (level) => level.label !== first?.label && wordsIn(level.label) === words,
  );
  if (first === undefined || other === undefined || wordsIn(label) !== words) return null;
  const [wanted, from, to] = [label, first.label, other.label].map(numbersIn);
  if (wanted === undefined || from === undefined || to === undefined) return null;
  const varying = from.findIndex((value, place) => value !== to[place]);
  const [start = 0, end = 0, goal = 0] = [from[varying], to[varying], wanted[varying]];
  const share = (goal - start) / (end - start);
  const isOnLine = wanted.every((value, place) => value === between(from[place], to[place], share));
  return isOnLine ? levelBetween(first, other, share, label) : null;
};

/** Formats levels as an editable, comma-separated list. */
export const formatLevels = (levels: readonly FactorLevel[]): string =>
  levels.map(({ label }) => label).join(', ');

/** Parses a list of levels, interpolating new values from the known ones. Returns an error message on failure. */
export const parseLevels = (
  text: string,
  known: readonly FactorLevel[],
): readonly FactorLevel[] | string => {
  const typed = text
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');
  if (typed.length === 0) return 'Name at least one value.';
  if (typed.length > 100) return 'Name at most 100 values.';
  const levels: FactorLevel[] = [];
  for (const each of typed) {
    const level = levelCalled(each, known);
    if (level === null) {
      const there = [...new Set(known.map(({ label }) => label))].join(', ');
      return `${quoted(each)} is not a valid value. Examples: ${there}.`;
    }
    if (!levels.some(({ label }) => label === level.label)) levels.push(level);
  }
  return levels;
};
