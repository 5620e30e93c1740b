/* Follows a path through the source. Where it cannot be sure of the next key, it stops at the place that it has reached. */
import type { Path } from '../../../kit/statechart/visits.ts';
import type { ServerSource } from './server-source.ts';
import { childOf, keyNodeOf } from './syntax.ts';
import type { Place } from './types.ts';
import {
  type Candidates,
  firstDefined,
  type Member,
  uncertain,
  type Value,
  type Values,
} from './values.ts';

/** The place of a part, with its expression if the place is exact. */
export interface Found {
  readonly place: Place;
  readonly value: Value | null;
}

const placeOf = ({ whole }: Member, isExact: boolean): Place => {
  const { from, name, parts, to } = whole;
  if (name !== 'Property') return { from, to, keyTo: from, valueFrom: from, isExact };
  const key = childOf(whole, ']') ?? keyNodeOf(whole);
  const value = childOf(whole, 'ParamList') ?? parts.at(-1);
  return { from, to, keyTo: key?.to ?? from, valueFrom: value?.from ?? from, isExact };
};

/** Continues from the candidates for one key. The part is known to exist, so a single candidate must be it. */
const descend = (
  values: Values,
  candidates: Candidates,
  rest: Path,
  outer: Member | null,
): Found | null => {
  const [member, second] = candidates;
  // The kit adds some handlers of its own.
  if (member === undefined) return null;
  if (member === null || second !== undefined)
    return outer && { place: placeOf(outer, false), value: null };
  const [key, ...others] = rest;
  return key === undefined
    ? { place: placeOf(member, true), value: member.value }
    : descend(values, values.membersOf(member.value, key), others, member);
};

/** Finds a part of the servers' machine or handlers. Returns null if the source shows nothing that encloses it. */
export const findPart = (
  values: Values,
  server: ServerSource,
  [key, ...rest]: Path,
): Found | null =>
  key === undefined
    ? server.machine && { place: placeOf(server.machine, false), value: null }
    : descend(values, values.membersOf(server.root, key), rest, server.machine);

/** Finds the definition of a named guard or action, or an operand in it: `guards`, `canLead`, 1. It is exact or null. */
export const findDefinition = (
  values: Values,
  { implementations }: ServerSource,
  [group = '', name = '', ...rest]: Path,
): Found | null => {
  const candidates = firstDefined(implementations, (each) =>
    values.membersOf(each, group).flatMap((member, _, all) => {
      const inner = values.membersOf(member?.value, name);
      return all.length === 1 && member?.isCertain ? inner : uncertain(inner);
    }),
  );
  const found = descend(values, candidates, rest, null);
  return found?.place.isExact ? found : null;
};
