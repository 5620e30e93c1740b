import { packText } from '../../../scenario/links/pack-text.ts';
import { unpackText } from '../../../scenario/links/payload.ts';
import { draw as drawBits, randomBelow, streamKey } from '../../../sim/data/random.ts';

/** Returns a whole number from 0 up to, but without, its argument. */
export type Draw = (count: number) => number;

/** Damages a text. `other` is another sample of the same kind. */
export type Mutator = (text: string, other: string, draw: Draw) => string;

/** Returns the draws of a named stream. */
export const createDraw = (seed: number, name: string): Draw => {
  const key = streamKey(seed, name);
  let drawn = 0;
  return (count) => randomBelow(drawBits(key, drawn++), count);
};

/** Returns a random item, or undefined from an empty list. */
export const pick = <Item>(items: readonly Item[], draw: Draw): Item =>
  items[draw(items.length)] as Item;

const NUMBERS = [
  '0',
  '-1',
  '0.5',
  '1.5',
  '1000',
  '99999',
  '4294967296',
  '9007199254740993',
  '1e21',
];
const NAMES = ['constructor', 'constructor', 'toString', 'valueOf', 'length', 'name', '🙂', ''];

/** Splits a text into numbers, words, runs of spaces and single characters. */
export const tokensOf = (text: string): string[] =>
  text.match(/\d+(?:\.\d+)?|\p{L}[\p{L}\d_]*|[ \t]+|[\s\S]/gu) ?? [];

/** Splits a text after each line break. */
export const linesOf = (text: string): string[] => text.match(/.*\n|.+/g) ?? [];

const rearrange = (parts: string[], others: readonly string[], draw: Draw): string => {
  const [at, to] = [draw(parts.length), draw(parts.length)];
  const part = parts[at] ?? '';
  const edits = [
    () => parts.splice(at, 1),
    () => parts.splice(at, 1 + draw(4)),
    () => parts.splice(at, 0, part),
    () => parts.splice(at, 1, parts.splice(to, 1, part)[0] ?? ''),
    () => parts.splice(at, 1, part.slice(0, draw(part.length)) + (part.endsWith('\n') ? '\n' : '')),
    () => parts.splice(at, 0, pick(others, draw) ?? ''),
    () => parts.splice(at, parts.length, ...others.slice(draw(2) ? draw(others.length) : Infinity)),
  ];
  pick(edits, draw)();
  return parts.join('');
};

/** Remembers one token of a kind, or every token that equals it, as a change of name does. */
const replace = (text: string, kind: RegExp, choices: readonly string[], draw: Draw): string => {
  const tokens = tokensOf(text);
  const at = pick(
    [...tokens.keys()].filter((index) => kind.test(tokens[index] ?? '')),
    draw,
  );
  const [choice, isEverywhere] = [pick(choices, draw), draw(3) === 0];
  return tokens
    .map((token, index) =>
      index === at || (isEverywhere && token === tokens[at]) ? choice : token,
    )
    .join('');
};

/** Makes one mistake of the kind that typing, copying or a broken transfer makes. */
export const mutateText: Mutator = (text, other, draw) =>
  pick(
    [
      () => rearrange(tokensOf(text), tokensOf(other), draw),
      () => rearrange(tokensOf(text), tokensOf(other), draw),
      () => rearrange(linesOf(text), linesOf(other), draw),
      () => replace(text, /^\d/, NUMBERS, draw),
      () => replace(text, /^\p{L}/u, NAMES, draw),
      () => replace(text, /^\p{L}\d*$/u, NAMES, draw),
    ],
    draw,
  )();

type Member = readonly [holder: Record<string, unknown>, key: string];
const membersIn = (value: unknown): Member[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, each]) => [[value, key] as Member, ...membersIn(each)])
    : [];

/** Damages JSON. It mostly keeps the syntax, so that the damage gets past its parser. */
export const mutateJson: Mutator = (text, other, draw) => {
  let json: unknown;
  let otherMembers: Member[];
  try {
    [json, otherMembers] = [JSON.parse(text), membersIn(JSON.parse(other))];
  } catch {
    return mutateText(text, other, draw);
  }
  const members = membersIn(json);
  if (members.length === 0 || draw(6) === 0) return mutateText(text, other, draw);
  const [holder, key] = pick(members, draw);
  const value = holder[key];
  const [donor = {}, donated = ''] = pick(otherMembers, draw) ?? [];
  const choice = draw(8);
  if (choice === 0) Array.isArray(holder) ? holder.splice(Number(key), 1) : delete holder[key];
  else if (choice === 1 && Array.isArray(holder)) holder.splice(draw(holder.length), 0, value);
  else if (choice === 1) {
    delete holder[key];
    holder[pick(NAMES, draw)] = value;
  } else if (choice === 2) holder[Array.isArray(holder) ? key : donated] = donor[donated];
  else if (typeof value === 'number') holder[key] = Number(pick(NUMBERS, draw));
  else if (typeof value === 'string')
    holder[key] = draw(2) ? pick(NAMES, draw) : mutateText(value, String(donor[donated]), draw);
  else
    holder[key] =
      otherMembers.find(([, name]) => name === key)?.[0][key] ?? pick([[], {}, null], draw);
  return JSON.stringify(json);
};

const payloadsOf = (link: string): readonly (readonly [packed: string, text: string])[] =>
  (link.match(/[\w-]{12,}/g) ?? []).flatMap((packed) => {
    const unpacked = unpackText(packed);
    return unpacked.kind === 'text' ? [[packed, unpacked.text] as const] : [];
  });

/** Damages a link's decoded payload, its query, or its text. */
export const mutateLink: Mutator = (link, other, draw) => {
  const payload = pick(payloadsOf(link), draw);
  if (payload !== undefined && draw(3) > 0) {
    const [packed, text] = payload;
    return link.replace(
      packed,
      packText(mutateJson(text, payloadsOf(other)[0]?.[1] ?? text, draw)),
    );
  }
  const [path = '', query = ''] = link.split('?');
  const otherQuery = other.split('?')[1] ?? '';
  return draw(3) > 0 && query + otherQuery !== ''
    ? `${path}?${mutateText(query || otherQuery, otherQuery, draw)}`
    : mutateText(link, other, draw);
};

/** Returns a function that lengthens a text by repeating a space, some tokens, a line or all of it. */
export const createStretcher = (text: string, draw: Draw): ((characters: number) => string) => {
  const choice = draw(10);
  const parts = choice === 0 ? [`${text}\n`] : choice < 3 ? linesOf(`${text}\n`) : tokensOf(text);
  const at = draw(parts.length);
  const count = choice > 6 ? 2 + draw(3) : 1;
  const piece = parts.slice(at, at + count).join('') || ' ';
  // A repeat that ends in a mistake makes an ambiguous pattern try every way to match it.
  const rest = parts.slice(at + count + (choice > 2 && draw(3) === 0 ? 1 + draw(3) : 0)).join('');
  return (characters) =>
    parts.slice(0, at).join('') + piece.repeat(Math.ceil(characters / piece.length)) + rest;
};
