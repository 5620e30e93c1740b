import type { Operation } from '../../sim/clients/operation.ts';
import { formatValue } from '../../sim/data/format-value.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import type { WireMessage } from '../../sim/machine/effect.ts';
import type { MessageDescription, NodeDescription } from '../../sim/protocol/descriptions.ts';
import { lastCells } from '../presentation/explain.ts';
import { commandText } from '../presentation/words.ts';

/** The names of the state fields that the stage draws as it does Raft's. */
export interface StateFields<Name extends string = string> {
  /** A number: the term, ballot or view. */
  readonly term?: Name;
  /** An array or `SharedList`, whose first entry has index 1. An entry's `term` colours its cell. */
  readonly log?: Name;
  /** The number of committed entries. */
  readonly commitIndex?: Name;
  /** A value that the server holds, an object with that `value`, or null. It is drawn as an outlined chip. */
  readonly accepted?: Name;
  /** The value that it knows to be decided, in the same form. It is drawn as a filled chip. */
  readonly decided?: Name;
}

type Fields = Readonly<Record<string, unknown>>;

const numberOr = (value: unknown, fallback: number): number =>
  typeof value === 'number' ? value : fallback;

/** Returns the term of a log entry or message, or null if it has none. */
export const termOf = (value: unknown, { term = 'term' }: StateFields): number | null => {
  const { term: usual, [term]: named }: Fields = Object(value);
  const found = usual ?? named;
  return typeof found === 'number' ? found : null;
};

/** Labels a log entry by its client operation if it has one, and otherwise by its content. */
export const labelOfEntry = (entry: unknown): string => {
  if (!isObject(entry)) return String(entry);
  const { term: _, ...rest } = entry as Fields;
  const { kind, key, value, command, operation = command } = rest;
  if (typeof kind === 'string') return commandText(rest as Operation) ?? kind;
  if (operation != null) return labelOfEntry(operation);
  if (value != null) return [key ?? [], formatValue(value, 3)].flat().join('=');
  const content = Object.values(rest).filter((each) => each != null);
  return content.length === 0 ? 'no-op' : content.map((each) => formatValue(each, 3)).join(' ');
};

/** Returns the parts of a server's description that the named fields determine. */
export const describeStateFields = (
  state: Fields,
  fields: StateFields,
): Partial<Pick<NodeDescription, 'epoch' | 'log' | 'logLength' | 'committedLength'>> => {
  const [term, entries, commitIndex] = [fields.term, fields.log, fields.commitIndex].map((name) =>
    name === undefined ? undefined : state[name],
  );
  const epoch = typeof term === 'number' ? term : null;
  if (!isObject(entries) || !('slice' in entries)) return { epoch };
  const log = entries as readonly unknown[]; // a SharedList has the two members that are used
  const committedLength = Math.max(0, Math.min(numberOr(commitIndex, 0), log.length));
  return {
    epoch,
    log: lastCells(log, (entry, index) => ({
      epoch: termOf(entry, fields) ?? 0,
      label: labelOfEntry(entry),
      committed: index <= committedLength,
    })),
    logLength: log.length,
    committedLength,
  };
};

/** Returns the parts of a message's description that its `entries` and its `term`, or the protocol's word for one, determine. */
export const describeMessageFields = (
  message: WireMessage,
  fields: StateFields,
  epochWord = 'term',
): Partial<MessageDescription> => {
  const entries = fields.log !== undefined && 'entries' in message ? message.entries : null;
  return {
    ...(fields.term !== undefined && {
      epoch: termOf(message, fields) ?? termOf(message, { term: epochWord }),
    }),
    ...(Array.isArray(entries) && {
      family: entries.length === 0 ? 'heartbeat' : 'data',
      cells: entries.map((entry) => termOf(entry, fields) ?? 0),
    }),
  };
};
