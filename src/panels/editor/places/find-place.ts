/*
 * Finds where a path in a protocol's definition, such as `states`, `candidate`, `on`, is written in the source. If the
 * next key cannot be located for certain, it returns the last place reached, marked as inexact.
 */
import type { Path } from '../../../kit/statechart/visits.ts';
import type { ServerDefinitionSource } from './server-source.ts';
import { childOf, keyNodeOf } from './syntax.ts';
import type { SourceMemberRange } from './types.ts';
import {
  asConditionalCandidates,
  type MemberCandidates,
  mergeMemberCandidates,
  type PossibleMemberDefinition,
  type StaticValueResolver,
  type Value,
} from './values.ts';

/** Where a part of the definition is written. `value` is its expression, or null if the place is not exact. */
export interface FoundSourcePart {
  readonly place: SourceMemberRange;
  readonly value: Value | null;
}

const placeOf = ({ whole }: PossibleMemberDefinition, isExact: boolean): SourceMemberRange => {
  const { from, name, parts, to } = whole;
  if (name !== 'Property') return { from, to, keyTo: from, valueFrom: from, isExact };
  const key = childOf(whole, ']') ?? keyNodeOf(whole);
  const value = childOf(whole, 'ParamList') ?? parts.at(-1);
  return { from, to, keyTo: key?.to ?? from, valueFrom: value?.from ?? from, isExact };
};

/**
 * Follows the rest of a path, given the candidates for its current key. The part is known to exist, so a single
 * candidate must be the right one even if it is uncertain.
 */
const descend = (
  values: StaticValueResolver,
  candidates: MemberCandidates,
  rest: Path,
  outer: PossibleMemberDefinition | null,
): FoundSourcePart | null => {
  const [member, second] = candidates;
  // No candidate means that the source lacks this part, as for the handlers that the kit adds by itself.
  if (member === undefined) return null;
  if (member === null || second !== undefined)
    return outer && { place: placeOf(outer, false), value: null };
  const [key, ...others] = rest;
  return key === undefined
    ? { place: placeOf(member, true), value: member.value }
    : descend(values, values.membersOf(member.value, key), others, member);
};

/** Finds a part of the servers' machine or handlers. Returns null if the source shows nothing that encloses it. */
export const findMachinePartInSource = (
  values: StaticValueResolver,
  server: ServerDefinitionSource,
  [key, ...rest]: Path,
): FoundSourcePart | null =>
  key === undefined
    ? server.machine && { place: placeOf(server.machine, false), value: null }
    : descend(values, values.membersOf(server.root, key), rest, server.machine);

/**
 * Finds the definition of a named guard or action, or of an operand in it, by a path such as `guards`, `canLead`, 1.
 * Returns null unless the place is exact.
 */
export const findGuardOrActionDefinition = (
  values: StaticValueResolver,
  { implementations }: ServerDefinitionSource,
  [group = '', name = '', ...rest]: Path,
): FoundSourcePart | null => {
  const candidates = mergeMemberCandidates(implementations, (each) =>
    values.membersOf(each, group).flatMap((member, _, all) => {
      const inner = values.membersOf(member?.value, name);
      return all.length === 1 && member?.isCertain ? inner : asConditionalCandidates(inner);
    }),
  );
  const found = descend(values, candidates, rest, null);
  return found?.place.isExact ? found : null;
};
