import { commandText, outcomeText } from '../../kit/presentation/words.ts';
import type { Operation, OperationOutcome } from '../../sim/clients/operation.ts';
import { isMap } from '../../sim/data/shared-map.ts';

/** The number of items shown at the end of a longer list. Values nested deeper than `MAX_DEPTH` are elided. */
const MAX_ITEMS = 4;
const MAX_DEPTH = 4;

/**
 * Returns a short form for an object that protocols commonly store, such as a client's operation, its ID or a write.
 * Undefined for any other object.
 */
const formatKnown = (name: string, value: object): string | undefined => {
  const fields: Readonly<Record<string, unknown>> = { ...value };
  if (name === 'operation' && 'kind' in value) return commandText(value as Operation);
  if (name === 'outcome' && 'kind' in value) return outcomeText(value as OperationOutcome);
  switch (Object.keys(value).sort().join(' ')) {
    case 'client sequence':
      return `${fields['client']}#${fields['sequence']}`;
    case '':
      return 'empty';
    case 'kind':
      return String(fields['kind']);
    case 'key value':
      return `${fields['key']}=${formatMessageField('value', fields['value'])}`;
    case 'command depth prefix':
      return formatMessageField('command', fields['command']);
    case 'id operation request':
    case 'operation request':
      return formatMessageField('operation', fields['operation']);
    default:
      return undefined;
  }
};

/** Whether a value is a record whose fields have names, unlike a vector, and which has no shorter form. */
export const isRecordWithNamedFields = (name: string, value: unknown): value is object =>
  value instanceof Object &&
  !(Symbol.iterator in value) &&
  !isMap(value) &&
  formatKnown(name, value) === undefined &&
  Object.keys(value).every((key) => !/\d/.test(key));

/** Formats the value of a message's field on one line: `term 1, command x=1`. */
export const formatMessageField = (name: string, value: unknown, depth = 0): string => {
  if (value === null || value === undefined) return 'none';
  if (typeof value !== 'object') return String(value) || '""';
  if (!isMap(value) && Symbol.iterator in value) {
    const items = [...(value as Iterable<unknown>)];
    // A list of numbers may be a vector timestamp, in which every position matters, so it is shown in full.
    const shown = items.every((item) => typeof item === 'number') ? items : items.slice(-MAX_ITEMS);
    const earlier = items.length > shown.length ? [`${items.length - shown.length} more`] : [];
    return `[${[...earlier, ...shown.map((item) => formatMessageField('', item, Math.max(1, depth)))].join(', ')}]`;
  }
  const record: object = isMap(value) ? Object.fromEntries(value) : value;
  const known = formatKnown(name, record);
  if (known !== undefined || depth >= MAX_DEPTH) return known ?? '…';
  const text = Object.entries(record)
    .map(([key, item]) => {
      // The keys of a map or a vector are data, and get a colon. A record's keys are words, and do not.
      const label = isMap(value) || /\d/.test(key) ? `${key}:` : key;
      return `${label} ${formatMessageField(key, item, depth + 1)}`;
    })
    .join(', ');
  return depth === 0 ? text : `(${text})`;
};
