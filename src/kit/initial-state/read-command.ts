import type { Command, KeyValueOperation } from '../replica/key-value.ts';
import { keyValueOperations } from '../replica/writes.ts';
import {
  type DiskParser,
  parseArray,
  parseInteger,
  parseNullable,
  parseObject,
  parseString,
  rejectValue,
} from './disk.ts';

/** Parses a key-value operation, and ignores unknown fields. */
export const readOperation: DiskParser<KeyValueOperation> = (json, place) => {
  const { kind } = parseObject({ kind: (it) => it })(json, place);
  switch (kind) {
    case 'put':
    case 'append':
      return { kind, ...parseObject({ key: parseString, value: parseString })(json, place) };
    case 'get':
    case 'delete':
      return { kind, ...parseObject({ key: parseString })(json, place) };
    case 'getAll':
      return { kind, ...parseObject({ keys: parseArray('keys', parseString) })(json, place) };
    case 'insertAt':
      return {
        kind,
        ...parseObject({ key: parseString, index: parseInteger(0), value: parseString })(
          json,
          place,
        ),
      };
    case 'deleteAt':
      return { kind, ...parseObject({ key: parseString, index: parseInteger(0) })(json, place) };
    case 'cas':
      return {
        kind,
        ...parseObject({
          key: parseString,
          expected: parseNullable(parseString),
          value: parseString,
        })(json, place),
      };
    default:
      return rejectValue(`${place}.kind`, `one of ${keyValueOperations.join(', ')}`, kind);
  }
};

/** Parses a log entry's `operation` and `request` from a scenario's disk; null if it has no operation. */
export const readCommand: DiskParser<Command | null> = (json, place) => {
  const { operation, request } = parseObject({
    operation: parseNullable(readOperation),
    request: parseNullable(parseObject({ client: parseString, sequence: parseInteger(1) })),
  })(json, place);
  return operation === null ? null : { operation, request };
};
