import type { NodeId } from '../../sim/data/identifiers.ts';
import type { DiskOwner } from '../../sim/protocol/parts/cluster.ts';
import type { KeyValueOperation } from '../replica/key-value.ts';
import {
  type DiskParser,
  parseArray,
  parseFields,
  parseInteger,
  parseString,
  rejectValue,
} from './disk.ts';
import { readWrite } from './log-text.ts';
import { readOperation } from './read-command.ts';

/* The notation that the protocols' initial states share (docs/story-reference.md). */

/** Accepts anything, for a field whose parser depends on another field. */
export const parseLater: DiskParser<unknown> = (json) => json;

/** Extends a parser with the value of a missing field. */
export const parseOptional =
  <Value>(parse: DiskParser<Value>, byDefault: Value): DiskParser<Value> =>
  (json, place) =>
    json === undefined ? byDefault : parse(json, place);

/** Parses a stored value. A number stands for its digits. */
export const parseValue: DiskParser<string> = (json, place, also) =>
  typeof json === 'number' ? String(json) : parseString(json, place, also);

/** Returns a parser for one of some words. */
export const parseChoice =
  <const Choice extends string>(choices: readonly Choice[]): DiskParser<Choice> =>
  (json, place) =>
    choices.find((each) => each === json) ??
    rejectValue(place, `one of ${choices.join(', ')}`, json);

/** The largest entry of a vector. Protocols create a message or update for each unit. */
const MAX_COUNT = 1_000;

/** Returns a parser for a vector with one count per server, written `[2, 0, 1]` or `{ "n1": 2, "n3": 1 }`. */
export const parseVector =
  (servers: readonly NodeId[]): DiskParser<readonly number[]> =>
  (json, place) => {
    const parseCount: DiskParser<number> = (item, path) => {
      const count = parseInteger(0, 0)(item, path);
      return count <= MAX_COUNT ? count : rejectValue(path, `at most ${MAX_COUNT}`, count);
    };
    if (!Array.isArray(json)) {
      const shape = Object.fromEntries(servers.map((id) => [id, parseCount]));
      return Object.values(parseFields(shape)(json, place));
    }
    return json.length === servers.length
      ? parseArray('counts', parseCount)(json, place)
      : rejectValue(place, `a list of ${servers.length} counts, one for each server`, json);
  };

/** Parses a write: `"x=1"` or `{ key, value }`. */
export const parseWrite: DiskParser<{ readonly key: string; readonly value: string }> = (
  json,
  place,
  also,
) => {
  if (typeof json !== 'string')
    return parseFields({ key: parseString, value: parseValue })(json, place, also);
  return readWrite(json) ?? rejectValue(place, 'a write such as "x=1"', json);
};

/** Parses a key-value operation: a write, or an object with a `kind`. */
export const parseOperation: DiskParser<KeyValueOperation> = (json, place) => {
  if (typeof json === 'string' || ('key' in Object(json) && !('kind' in Object(json))))
    return { kind: 'put', ...parseWrite(json, place) };
  const operation = readOperation(json, place);
  const shape = Object.fromEntries(Object.keys(operation).map((name) => [name, parseLater]));
  parseFields(shape)(json, place);
  return operation;
};

/** Returns the highest of a log's epochs, or 0. */
export const highestEpoch = (epochs: readonly number[]): number =>
  epochs.reduce((most, epoch) => Math.max(most, epoch), 0);

/** Parses the other servers' disks. It leaves out malformed ones, which are reported in their own turn. */
export const parseOtherDisks = <Disk>(
  { disks = {}, id }: DiskOwner,
  parse: (json: unknown) => Disk,
): readonly Disk[] =>
  Object.entries(disks).flatMap(([server, json]) => {
    try {
      return server === id ? [] : [parse(json)];
    } catch {
      return [];
    }
  });

/** Defines a `readDisk` that depends on the server and its cluster. */
export const withDiskOwner =
  <Durable>(parse: (json: unknown, owner: DiskOwner) => Durable) =>
  (json: unknown, owner?: DiskOwner): Durable => {
    if (owner === undefined) throw new Error('This disk can be read only for a given server.');
    return parse(json, owner);
  };
