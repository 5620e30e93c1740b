import type { FormValues } from '../../../session/storage/drafts.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { DiskField, DiskForm } from '../../../sim/protocol/disk-form.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { unreachableReason } from '../../../sim/protocol/unreachable.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { parametersOf, serverIds } from '../../../sim/world/nodes.ts';

/** A protocol whose initial state has a form. */
export type ProtocolWithStateForm = Protocol & { readonly diskForm: DiskForm };

const MAX_CHARACTERS = 2_000;
const MAX_ROWS = 25;

/** Returns the name of the control for a server's field. */
export const stateFieldControlName = (id: NodeId, { name }: Pick<DiskField, 'name'>): string =>
  `${id}.${name}`;

/** Formats a scenario's initial state as the values of the form. */
export const initialStateFormValuesOf = (
  { diskForm }: ProtocolWithStateForm,
  { disks = {} }: Scenario,
): FormValues =>
  Object.fromEntries(
    Object.entries(disks).flatMap(([id, json]) => {
      const given = diskForm.split(json);
      return diskForm.fields.map((field) => {
        const value = given[field.name] ?? null;
        return [
          stateFieldControlName(id, field),
          value === null ? '' : field.notation.format(value),
        ];
      });
    }),
  );

/** Lists the servers that get a row: the first few of a large cluster, and any that have a state. */
export const serversWithFormRowOf = ({ disks = {} }: Scenario, nodes: number): readonly NodeId[] =>
  serverIds({ nodes }).filter((id, index) => index < MAX_ROWS || id in disks);

/** Rewrites JSON paths for a reader of the form: `log[0].term must` becomes `Item 1 of log: term must`. */
const withoutPath = (message: string): string =>
  message
    .replace(
      /^(\S+?)\[(\d+)\](\.)?/,
      (_, list, index, dot) => `Item ${Number(index) + 1} of ${list}${dot ? ': ' : ''}`,
    )
    .replace('a text', 'text');

const messageOf = (error: unknown): string =>
  withoutPath(error instanceof Error ? error.message : String(error));

/**
 * Returns the name of the field on which to show an error: the first field that the message mentions, or else the last
 * field that is filled in.
 */
const fieldAtFault = (
  fields: readonly DiskField[],
  given: Readonly<Record<string, unknown>>,
  message: string,
): string =>
  message.match(/\w+/g)?.find((word) => fields.some(({ name }) => name === word)) ??
  Object.keys(given).at(-1) ??
  '';

type Errors = Readonly<Record<string, string>>;

/**
 * Parses one server's row of the form. `json` is undefined if the row is blank. A field that the user has not edited
 * keeps its original value, and is not parsed again.
 */
const parseRow = (
  protocol: ProtocolWithStateForm,
  scenario: Scenario,
  id: NodeId,
  edits: FormValues,
): { readonly json: unknown; readonly errors: Errors } => {
  const { fields, join, split } = protocol.diskForm;
  const original = scenario.disks?.[id];
  const before = original === undefined ? {} : split(original);
  const given: Record<string, unknown> = {};
  const errors: Record<string, string> = {};
  for (const field of fields) {
    const text = edits[stateFieldControlName(id, field)]?.replace(/\s+/g, ' ').trim();
    try {
      if (text !== undefined && text.length > MAX_CHARACTERS)
        throw new Error('A field can have at most 2,000 characters.');
      const value = text === undefined ? before[field.name] : text && field.notation.parse(text);
      if (text !== '' && value !== undefined) given[field.name] = value;
    } catch (error) {
      errors[stateFieldControlName(id, field)] = messageOf(error);
    }
  }
  const isEdited = fields.some((field) => stateFieldControlName(id, field) in edits);
  const edited = Object.keys(given).length === 0 ? undefined : join(given);
  const json = isEdited ? edited : original;
  if (json === undefined || Object.keys(errors).length > 0) return { json, errors };
  try {
    const parameters = parametersOf(protocol, scenario);
    protocol.readDisk?.(json, { id, servers: serverIds(scenario), parameters });
  } catch (error) {
    const message = messageOf(error);
    errors[stateFieldControlName(id, { name: fieldAtFault(fields, given, message) })] = message;
  }
  return { json, errors };
};

/** The result of parsing the form. `disks` is valid only if there are no errors. */
interface ParsedState {
  readonly disks: NonNullable<Scenario['disks']>;
  /** The error messages, keyed by the name of the form control. */
  readonly errors: Errors;
  /** Why no run could reach the state, if that is known. */
  readonly unreachable: string | null;
}

/** Applies the edited values of the form to a scenario's initial state. */
export const parseInitialStateForm = (
  protocol: ProtocolWithStateForm,
  scenario: Scenario,
  edits: FormValues,
): ParsedState => {
  const rows = serverIds(scenario).map((id) => ({
    id,
    ...parseRow(protocol, scenario, id, edits),
  }));
  const errors = Object.fromEntries(rows.flatMap((row) => Object.entries(row.errors)));
  const disks = Object.fromEntries(
    rows.flatMap(({ id, json }) => (json === undefined ? [] : [[id, json]])),
  );
  const isValid = Object.keys(errors).length === 0;
  return {
    disks,
    errors,
    unreachable: isValid ? unreachableReason(protocol, { ...scenario, disks }) : null,
  };
};
