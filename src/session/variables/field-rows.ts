import { copyToDisplayPieces, type VariableRow } from '../../narration/variables.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { formatMessageField, isRecordWithNamedFields } from '../messages/format-field.ts';

interface Field {
  readonly name: string;
  /** The field's name in the code, if the pseudocode calls it something else. */
  readonly source?: string;
  readonly value: unknown;
}

/** The names of the message fields that carry part of a log. `VALUE_FIELD` is the field that carries a bare value. */
const LOG_FIELDS = ['entries', 'log', 'history', 'transactions', 'updates'];
const VALUE_FIELD = 'value';

const isSequence = (value: unknown): value is Iterable<unknown> & { readonly length: number } =>
  value instanceof Object && 'length' in value && Symbol.iterator in value;

/**
 * Returns true for a Paxos proposal, which is shown as a pair `(number, value)`, as it is among an acceptor's
 * variables.
 */
const isProposal = (
  value: unknown,
): value is { readonly number: unknown; readonly value: unknown } =>
  value instanceof Object && Object.keys(value).sort().join() === 'number,value';

/** The largest record that is shown in one row. A pair, such as a version or a proposal, reads as one value. */
const MAX_FIELDS_IN_ROW = 2;

/**
 * Replaces each larger record with a field for each of its members, such as `w.key` and `w.value`. A field whose name
 * is only a letter gets its full name in parentheses.
 */
export const flattenRecordFields = (
  fields: readonly (Field & { readonly gloss?: string })[],
): readonly Field[] =>
  fields.flatMap(({ gloss, name, source = name, value }) => {
    const inner = isRecordWithNamedFields(source, value)
      ? Object.entries(value).filter(([, item]) => item !== undefined)
      : [];
    return inner.length > MAX_FIELDS_IN_ROW || inner.some(([, item]) => item instanceof Object)
      ? flattenRecordFields(
          inner.map(([key, item]) => ({ name: `${name}.${key}`, source: key, value: item })),
        )
      : { name: gloss ? `${name} (${gloss})` : name, source, value };
  });

/**
 * Returns the rows that show a message's fields. The values that the message carries are drawn as chips, and its log
 * entries as a log.
 */
export const fieldRows = (
  protocol: Pick<Protocol, 'colours' | 'epochWord'>,
  fields: readonly Field[],
  copies: readonly Copy[] = [],
): readonly VariableRow[] => {
  const entries = copies.filter(({ place }) => place.kind === 'index');
  const itemOf = (copy: Copy) => ({ pieces: [copyToDisplayPieces(protocol, copy)] });
  const copyOf = (source: string, value: unknown): Copy | undefined => {
    if (source === VALUE_FIELD && typeof value === 'string')
      return copies.find((copy) => copy.value === value);
    // Match only objects. A bare 1 may be a term, even if the message also carries the value 1.
    return value instanceof Object
      ? copies.find(({ id }) => id === formatMessageField(source, value))
      : undefined;
  };
  return fields.map(({ name, source = name, value }): VariableRow => {
    if (isSequence(value) && value.length > 0) {
      const omitted = value.length - entries.length;
      if (LOG_FIELDS.includes(source) && entries.length > 0 && omitted >= 0)
        return { name, kind: 'list', items: entries.map(itemOf), omitted };
      const carried = [...value].flatMap((item) => copyOf('', item) ?? []);
      if (carried.length === value.length)
        return { name, kind: 'list', items: carried.map(itemOf) };
    }
    const proposed = isProposal(value) && copyOf(VALUE_FIELD, value.value);
    if (proposed) {
      const pieces = [`(${value.number}, `, copyToDisplayPieces(protocol, proposed), ')'];
      return { name, kind: 'single', items: [{ pieces }] };
    }
    const copy = copyOf(source, value);
    const item = copy
      ? itemOf(copy)
      : { pieces: [formatMessageField(source, value)], isBlank: value === null };
    return { name, kind: 'single', items: [item] };
  });
};
