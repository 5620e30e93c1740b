/* Compares a server before and after a step. */
import { isDeepEqual } from '../../kit/node/values.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { SNAPSHOT_FIELDS, stateValueOf } from '../../sim/machine/statechart.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';

/** The fields that the kit adds to a server's context. */
const KIT_FIELDS: readonly string[] = ['self', 'role', ...SNAPSHOT_FIELDS];

/** Lists the variables that a server's author has declared, with their values. */
export const variablesOf = ({ context }: NodeState): readonly (readonly [string, unknown])[] =>
  Object.entries(Object(context)).filter(([name]) => !KIT_FIELDS.includes(name));

/** Returns whether a step has put its server in another state, at any depth. A start counts. */
export const changesStateValue = ({ after, before }: EventRecord): boolean =>
  before?.context && after?.context
    ? !isSameValue(stateValueOf(before), stateValueOf(after))
    : before !== after;

/** Returns whether a step has changed its server's state or any variable. */
export const changesStateOrVariable = (record: EventRecord): boolean => {
  const { after, before } = record;
  return (
    changesStateValue(record) ||
    (before !== null &&
      after !== null &&
      variablesOf(after).some(([name, value]) => !isDeepEqual(Object(before.context)[name], value)))
  );
};
