// A released import path.

export { foldName } from '../sim/data/identifiers.ts';
export {
  byKey,
  type DiskParser,
  fields,
  listOf,
  orNull,
  parseArray,
  parseFields,
  parseInteger,
  parseNullable,
  parseObject,
  parseRecord,
  parseString,
  type Read,
  refuse,
  rejectValue,
  text,
  whole,
} from './initial-state/disk.ts';
