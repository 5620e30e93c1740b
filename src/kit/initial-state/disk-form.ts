import type { NodeId } from '../../sim/data/identifiers.ts';
import { foldName } from '../../sim/data/identifiers.ts';
import type { DiskField, DiskForm, Notation } from '../../sim/protocol/disk-form.ts';
import { ASSIGNMENT } from '../../text/characters.ts';

/* The notations of the form for initial states (docs/story-reference.md). `readDisk` validates what they return. */

type Fields = Readonly<Record<string, unknown>>;
type Synonyms = Readonly<Record<string, readonly string[] | undefined>>;

/** Returns the value that a JSON object has under one of these names, in any spelling. */
export const fieldOf = (json: unknown, ...names: readonly string[]): unknown =>
  Object.entries(json ?? {}).find(([key]) => names.map(foldName).includes(foldName(key)))?.[1];

/** Defines the form of a disk that is an object with these fields. */
export const defineDiskForm = (
  fields: Readonly<Record<string, readonly [notation: Notation, hint: string]>>,
  synonyms: Synonyms = {},
): DiskForm => ({
  fields: Object.entries(fields).map(([name, [notation, hint]]) => ({
    name,
    notation,
    hint,
    synonyms: synonyms[name] ?? [],
  })),
  split: (json) =>
    Object.fromEntries(
      Object.keys(fields).map((name) => [name, fieldOf(json, name, ...(synonyms[name] ?? []))]),
    ),
  join: (given) => given,
});

/** Defines the form of a disk that is a single value, such as a map of keys. */
export const singleFieldForm = (field: DiskField): DiskForm => ({
  fields: [field],
  split: (json) => ({ [field.name]: json }),
  join: (given) => given[field.name],
});

/** Splits text at a separator, and drops blank parts. */
export const splitText = (text: string, separator: RegExp): readonly string[] =>
  text.split(separator).flatMap((part) => part.trim() || []);

const ASSIGNMENTS = new RegExp(` ?${ASSIGNMENT.source} ?`, 'g');

/** Rewrites `x := 7` and `x ← 7` as `x=7`, and collapses spaces. */
export const normalizeWrites = (text: string): string =>
  text.replace(/\s+/g, ' ').replace(ASSIGNMENTS, '=');

/** Splits a list at spaces and commas. Brackets and quotes are optional, as are spaces around `=` and `:`. */
const wordsIn = (text: string): readonly string[] =>
  splitText(
    normalizeWrites(text)
      .replace(/ ?: ?/g, ':')
      .replace(/["“”[\](){}⟨⟩<>]/g, ' '),
    /[\s,;]/,
  );

const numberOrText = (text: string): number | string =>
  /^[-+−]?\d+$/.test(text) ? Number(text.replace('−', '-')) : text;

const formatWrite = (json: unknown): string => {
  if (typeof json !== 'object' || json === null) return String(json);
  const [kind = 'put', key, value] = ['kind', 'key', 'value'].map((name) => fieldOf(json, name));
  return kind === 'put' ? `${key}=${value}` : `${kind} ${key}`;
};

export const textNotation: Notation = { parse: (text) => text, format: String, isShort: true };

export const numberNotation: Notation = { ...textNotation, parse: numberOrText };

/** Returns the notation for one of some words. */
export const choiceNotation = (words: readonly string[]): Notation => ({
  ...textNotation,
  choices: () => words,
});

export const serverNotation: Notation = { ...textNotation, choices: (servers) => servers };

/** A list of numbers, names or writes: `50 25`, `b=5 c=6`. */
export const listNotation: Notation = {
  parse: (text) => wordsIn(text).map(numberOrText),
  format: (json) => (json as readonly unknown[]).map(formatWrite).join(' '),
};

/** A list of commands that may contain spaces: `add x 3, put y=1`. */
export const commandsNotation: Notation = {
  parse: (text) => splitText(normalizeWrites(text), /[,;]/),
  format: (json) => (json as readonly unknown[]).join(', '),
};

/** A vector: `2 0 1`, or `n1:2 n3:1`. */
export const vectorNotation: Notation = {
  parse: (text) => {
    const pairs = wordsIn(text).map((word) => word.split(/[:=]/).map(numberOrText));
    if (pairs.every(({ length }) => length === 1)) return pairs.flat();
    if (pairs.every(({ length }) => length === 2)) return objectOf(pairs as [string, unknown][]);
    throw new Error('Write a count for every server, as in 2 0 1, or name them, as in n1:2 n3:1.');
  },
  format: (json) =>
    Array.isArray(json)
      ? json.join(' ')
      : Object.entries(json as Fields)
          .map((pair) => pair.join(':'))
          .join(' '),
};

/** Like `Object.fromEntries`, but refuses a repeated key instead of dropping its first value. */
export const objectOf = (entries: readonly (readonly [string, unknown])[]): Fields => {
  const repeated = entries.find(([key], index) => entries.findIndex(([k]) => k === key) < index);
  if (repeated !== undefined) throw new Error(`${repeated[0]} is named twice.`);
  return Object.fromEntries(entries);
};

/** Returns the notation for a list per server: `n1: 50 25; n2: 10`. */
export const perServerNotation = (list: Notation): Notation => ({
  parse: (text) =>
    objectOf(
      splitText(text, /;|(?=\bn\d+ ?:)/).map((part) => {
        const [, id, items] = /^(n\d+) ?:(.*)$/.exec(part) ?? [];
        if (id === undefined || items === undefined)
          throw new Error(`Put a server and a colon before “${part}”, such as n2:.`);
        return [id, list.parse(items)];
      }),
    ),
  format: (json) =>
    Object.entries(json as Readonly<Record<NodeId, unknown>>)
      .map(([id, items]) => `${id}: ${list.format(items)}`)
      .join('; '),
});

const EMPTY_SLOT = '-';

const formatEntry = (json: unknown): string => {
  if (typeof json !== 'object' || json === null) return String(json ?? EMPTY_SLOT);
  const epoch = fieldOf(json, 'term', 'epoch', 'view', 'ballot', 'acceptedProposal') ?? 0;
  const command = fieldOf(json, 'operation', 'command', 'op', 'put', 'write', 'acceptedValue');
  const write = fieldOf(json, 'key') === undefined ? command : json;
  const slot = fieldOf(json, 'slot', 'index');
  const counter = fieldOf(json, 'counter');
  return [counter ? `${epoch}.${counter}` : epoch, write && formatWrite(write), slot && `@${slot}`]
    .filter((part) => part === 0 || part)
    .join(' ');
};

/** A log, which `parseLog` reads as it was typed. */
export const logNotation: Notation = {
  parse: (text) => text,
  format: (json) => {
    if (!Array.isArray(json)) return String(json);
    const entries = json.map(formatEntry);
    return entries.join(entries.every((entry) => /^([\d.]+|-)$/.test(entry)) ? ' ' : ', ');
  },
};
