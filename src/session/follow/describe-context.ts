/* Formats a server's variables after a step, briefly enough for a few lines. */
import { isDeepEqual } from '../../kit/node/values.ts';
import { formatValue } from '../../sim/data/format-value.ts';
import { isMap } from '../../sim/data/shared-map.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { variablesOf } from './step-changes.ts';

/**
 * The longest value, in characters, that counts as short. A longer collection is compared member by member if it has
 * changed, and otherwise shown as a count of its members.
 */
const MAX_CHARACTERS = 20;
/**
 * The longest value that is written out in full, for each kind of change. An added member gets the most room, since it
 * is the step's main change and has no old value beside it.
 */
const MAX_VALUE_CHARACTERS = { none: MAX_CHARACTERS, set: 40, removed: 40, added: 80 };
/**
 * The most changed members that are listed for one variable. If more have changed, the variable is shown as a whole.
 */
const MAX_CHANGED_MEMBERS = 3;
/** An object is written out up to this length, because a count of its fields says nothing about it. */
const MAX_OBJECT_CHARACTERS = 64;
const MAX_TIP_ITEMS = 12;

/** A variable, or a member of one that has changed. */
export interface ContextVariableItem {
  /** The path of the variable or member, such as `votes`, `log[3]` or `pending[c1#1].acks`. */
  readonly name: string;
  /** How the step changed it. For `added` and `removed`, `value` is the member that was added or removed. */
  readonly change: 'none' | 'set' | 'added' | 'removed';
  readonly value: string;
  /** The old value, if the change is `set` and the old value does not read like the new. */
  readonly before?: string;
  /** The longer form of a value that has been shortened. */
  readonly detail?: string;
}

type Members = ReadonlyMap<string, unknown>;

const isShort = (value: unknown, maxCharacters = MAX_CHARACTERS): boolean =>
  formatValue(value, maxCharacters).length <= maxCharacters;

/** Returns a collection's members by the suffix that names each, or null for any other value. A set's member is its own key. */
const membersOf = (value: unknown): Members | null => {
  if (typeof value !== 'object' || value === null) return null;
  const byKey = (entries: Iterable<readonly [unknown, unknown]>): Members =>
    new Map([...entries].map(([key, member]) => [`[${formatValue(key)}]`, member]));
  if (isMap(value)) return byKey(value);
  if (Array.isArray(value) || value instanceof Set) return byKey(value.entries());
  return new Map(
    Object.entries(value).map(([key, member]) => [
      /^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${key}]`,
      member,
    ]),
  );
};

/** Formats a value, or counts its members if it is long: `[12 items]`. */
const formatBrief = (value: unknown, change: ContextVariableItem['change']): string => {
  const isList = Array.isArray(value) || value instanceof Set;
  const limit = Math.max(MAX_VALUE_CHARACTERS[change], isList ? 0 : MAX_OBJECT_CHARACTERS);
  const count = isShort(value, limit) ? undefined : membersOf(value)?.size;
  if (count === undefined) return formatValue(value);
  return isList
    ? `[${count} ${count === 1 ? 'item' : 'items'}]`
    : `{${count} ${count === 1 ? 'entry' : 'entries'}}`;
};

const toItem = (
  name: string,
  change: ContextVariableItem['change'],
  value: unknown,
): ContextVariableItem => {
  const detail = formatValue(value, MAX_TIP_ITEMS);
  const text = formatBrief(value, change);
  return { name, change, value: text, ...(text !== detail && { detail }) };
};

/** Returns two arrays without their common end, so that an item taken from the front does not change every index. */
const withoutCommonEnd = (old: unknown, now: unknown): readonly unknown[] => {
  if (!Array.isArray(old) || !Array.isArray(now) || old.length === now.length) return [old, now];
  const [shorter = [], longer = []] = old.length < now.length ? [old, now] : [now, old];
  if (isDeepEqual(shorter, longer.slice(0, shorter.length))) return [old, now];
  let count = 0;
  while (count < shorter.length && isDeepEqual(old.at(-1 - count), now.at(-1 - count))) count++;
  return [old.slice(0, old.length - count), now.slice(0, now.length - count)];
};

const listChanges = (name: string, old: unknown, now: unknown): readonly ContextVariableItem[] => {
  const [item, before] = [toItem(name, 'set', now), formatBrief(old, 'set')];
  const whole = [before === item.value ? item : { ...item, before }];
  const [was, is] = withoutCommonEnd(old, now).map(membersOf);
  if ((isShort(old) && isShort(now)) || !was || !is) return whole;
  const members = [...new Set([...was.keys(), ...is.keys()])].flatMap((key) => {
    const member = now instanceof Set ? name : name + key;
    if (!was.has(key)) return toItem(member, 'added', is.get(key));
    if (!is.has(key)) return toItem(member, 'removed', was.get(key));
    return isDeepEqual(was.get(key), is.get(key))
      ? []
      : listChanges(member, was.get(key), is.get(key));
  });
  return members.length > 0 && members.length <= MAX_CHANGED_MEMBERS ? members : whole;
};

/** Lists a server's variables after a step, the changed ones first. Of a long value, only the changed members are listed. */
export const describeServerVariables = ({
  after,
  before,
}: Pick<EventRecord, 'before' | 'after'>): readonly ContextVariableItem[] => {
  const old = before?.context ? new Map(variablesOf(before)) : null;
  const items = (after ? variablesOf(after) : []).flatMap(([name, value]) =>
    old && !isDeepEqual(old.get(name), value)
      ? listChanges(name, old.get(name), value)
      : toItem(name, 'none', value),
  );
  return items.toSorted(
    (one, other) => Number(one.change === 'none') - Number(other.change === 'none'),
  );
};
