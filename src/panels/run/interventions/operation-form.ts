import {
  checkOperationSizeLimits,
  formatRequest,
  parseWrites,
  type RequestParseError,
} from '../../../session/actions/parse-request.ts';
import { isCustomKind, parseSignature } from '../../../sim/clients/custom-operation.ts';
import {
  type AdministratorAction,
  isRead,
  makeOperation,
  type Operation,
  type OperationKind,
} from '../../../sim/clients/operation.ts';

/** The labels of the operations that the form offers. */
const words = {
  put: 'put',
  get: 'get',
  cas: 'compare and swap',
  append: 'append',
  delete: 'delete',
  add: 'add to a counter',
  insert: 'insert into a set',
  remove: 'remove from a set',
  insertAt: 'insert at an index',
  deleteAt: 'delete at an index',
  getAll: 'get several keys',
  sample: 'store a nondeterministic value',
  transaction: 'transaction',
  propose: 'propose',
  administer: 'administer',
} as const satisfies Record<OperationKind, string>;

/** An operation kind that the form supports. */
export type FormOperationKind = OperationKind;

/** Lists a protocol's read or write operations. */
export const operationChoicesFor = (
  draft: 'write' | 'read',
  served: readonly OperationKind[],
): readonly { readonly value: FormOperationKind; readonly label: string }[] =>
  served
    .filter((kind) => isRead(kind) === (draft === 'read'))
    .map((value) => ({
      value,
      label: isCustomKind(value) ? parseSignature(value).name : words[value],
    }));

/** The operation form's raw values. */
export interface OperationForm {
  readonly kind: FormOperationKind;
  readonly key: string;
  readonly value: string;
  /** The expected value of a compare-and-swap; empty for an absent key. */
  readonly expected: string;
  /** The source of a nondeterministic value. */
  readonly source: 'random' | 'now';
}

/** Whether an operation of that kind carries a value. */
export const carriesValue = (kind: FormOperationKind): boolean =>
  isCustomKind(kind)
    ? parseSignature(kind).hasValue
    : !isRead(kind) && kind !== 'delete' && kind !== 'sample';

/** Whether the operation has a separate key field. */
export const carriesKey = (kind: FormOperationKind): boolean =>
  isCustomKind(kind)
    ? parseSignature(kind).hasKey
    : kind !== 'transaction' && kind !== 'propose' && kind !== 'administer';

/** Returns the label of the key field. */
export const keyLabel = (kind: FormOperationKind): string => (kind === 'getAll' ? 'Keys' : 'Key');

/** Returns the label of the value field. */
export const valueLabel = (kind: FormOperationKind): string => {
  switch (kind) {
    case 'transaction':
      return 'Writes';
    case 'insertAt':
      return 'Index (from 0) and value: 0=a';
    case 'deleteAt':
      return 'Index (from 0)';
    case 'administer':
      return 'Command: members n1 n2, or leader n2';
    default:
      return 'Value';
  }
};

const namesIn = (text: string): readonly string[] =>
  text.split(/[\s,]+/).filter((name) => name !== '');

/** Parses `members n1 n2`, `leader n2` or `split m`. Returns null for anything else. */
const actionIn = (text: string): AdministratorAction | null => {
  const [word, ...names] = namesIn(text);
  const [first] = names;
  if (first === undefined) return null;
  if (word === 'members') return { kind: 'changeMembers', members: names };
  if (names.length > 1) return null;
  if (word === 'leader') return { kind: 'transferLeadership', to: first };
  return word === 'split' ? { kind: 'split', atKey: first } : null;
};

const typedAction = (action: AdministratorAction): string => {
  switch (action.kind) {
    case 'changeMembers':
      return `members ${action.members.join(' ')}`;
    case 'transferLeadership':
      return `leader ${action.to}`;
    case 'split':
      return `split ${action.atKey}`;
  }
};

/** Parses the form into an operation or an error. */
export const parseOperationForm = ({
  kind,
  key,
  value,
  expected,
  source,
}: OperationForm): Operation | RequestParseError => {
  const name = key.trim();
  const text = value.trim();
  if (carriesKey(kind) && name === '') return { wrong: 'Enter a key, such as x.' };
  if (carriesValue(kind) && text === '') return { wrong: 'Enter a value, such as 7.' };
  const [, place, inserted] = /^(\d{1,9})(?:\s*=\s*(\S.*))?$/.exec(text) ?? [];
  if (kind === 'insertAt' && (place === undefined || inserted === undefined)) {
    return { wrong: 'Enter an index (from 0) and the value to insert, such as 0=a.' };
  }
  if (kind === 'deleteAt' && (place === undefined || inserted !== undefined)) {
    return { wrong: 'Enter the index as a whole number, counting from 0.' };
  }
  if (kind === 'add' && !/^[+-]?\d{1,9}$/.test(text)) {
    return { wrong: 'Enter the increment as a whole number, such as 1 or -1.' };
  }
  if (kind === 'transaction') {
    const writes = parseWrites(text);
    return 'wrong' in writes ? writes : checkOperationSizeLimits({ kind, writes });
  }
  if (kind === 'administer') {
    const action = actionIn(text);
    return action === null
      ? { wrong: 'Enter a command such as members n1 n2 n3, or leader n2.' }
      : checkOperationSizeLimits({ kind, action });
  }
  const operation = makeOperation(kind, {
    key: name,
    keys: namesIn(name),
    value: () => (kind === 'insertAt' ? (inserted ?? '') : text),
    expected: () => expected.trim() || null,
    removed: () => text,
    index: () => Number(place),
    amount: () => Number(text),
    sampled: () => source,
  });
  return checkOperationSizeLimits(operation);
};

/** Converts an operation to form values. */
export const operationFormOf = (operation: Operation | null): OperationForm => {
  const empty: OperationForm = {
    kind: 'get',
    key: 'x',
    value: '1',
    expected: '',
    source: 'random',
  };
  switch (operation?.kind) {
    case 'insertAt':
      return { ...empty, ...operation, value: `${operation.index}=${operation.value}` };
    case 'deleteAt':
      return { ...empty, ...operation, value: String(operation.index) };
    case 'getAll':
      return { ...empty, kind: operation.kind, key: operation.keys.join(' ') };
    case 'administer':
      return { ...empty, kind: operation.kind, value: typedAction(operation.action) };
    case 'cas':
      return { ...empty, ...operation, expected: operation.expected ?? '' };
    case 'add':
      return { ...empty, ...operation, value: String(operation.amount) };
    case 'transaction':
      return { ...empty, kind: 'transaction', value: formatRequest(operation) };
    default:
      return { ...empty, ...operation };
  }
};

/** Extracts the bare key and value from a form of any kind. */
const plain = ({ kind, key, value }: OperationForm): Pick<OperationForm, 'key' | 'value'> => {
  const writes = kind === 'transaction' ? parseWrites(value) : [];
  if (!('wrong' in writes) && writes[0]) return writes[0];
  return { key, value: kind === 'insertAt' ? value.replace(/^\s*\d+\s*=\s*/, '') : value };
};

/** Changes a form's operation kind, keeping its key and value. */
export const withOperationKind = (form: OperationForm, kind: FormOperationKind): OperationForm => {
  const { key, value } = plain(form);
  const written: Partial<Record<FormOperationKind, string>> = {
    transaction: `${key}=${value}`,
    insertAt: `0=${value}`,
    deleteAt: '0',
  };
  return { ...form, kind, key, value: written[kind] ?? value };
};
