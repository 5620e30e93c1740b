import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { StorySettings } from '../../sim/protocol/story-words.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { findName } from '../../story/names.ts';
import { isTimeNext } from '../../story/time-text.ts';
import { Reader, type StoryToken, tokenize } from '../../story/tokens.ts';
import type { SettingItem, Vocabulary } from '../../story/vocabulary.ts';
import {
  findSystemSetting,
  listSystemWords,
  refuseSystemWord,
  resolveSystemSetting,
  type SystemSetting,
  type SystemWord,
  stripPunctuation,
  textAfterName,
} from '../system-words.ts';

const MAX_SETTING_TOKENS = 8;

/** Returns the next tokens that could belong to one setting. */
const peekSetting = (reader: Reader): readonly StoryToken[] => {
  const tokens = Array.from(
    { length: MAX_SETTING_TOKENS },
    (_, index) => reader.peek(index) ?? [],
  ).flat();
  const end = tokens.findIndex((_, index) => reader.keyword(index) === 'and');
  return end < 0 ? tokens : tokens.slice(0, end);
};

const textOf = (tokens: readonly StoryToken[]): string => tokens.map(({ text }) => text).join(' ');

/** QUORUM depends on settings that may follow it. Its text stands in until they are read, so that a later value still wins. */
const toItem = (protocol: Protocol, setting: SystemSetting): SettingItem => {
  const { literal, text, word } = setting;
  const { name } = word.parameter;
  const settings = { parameters: { [name]: literal ?? text } };
  if (literal !== undefined) return { kind: 'settings', settings };
  return {
    kind: 'phrase',
    settings,
    expand: ({ nodes = 0, parameters = {} }) =>
      parameters[name] === text
        ? { parameters: { [name]: resolveSystemSetting(protocol, setting, { nodes, parameters }) } }
        : {},
  };
};

const readSystemSetting = (
  protocol: Protocol,
  words: readonly SystemWord[],
  reader: Reader,
  { nodes = 0, parameters = {} }: StorySettings,
): SettingItem | null => {
  const tokens = peekSetting(reader);
  for (let count = tokens.length; count > 0; count--) {
    const setting = findSystemSetting(words, textOf(tokens.slice(0, count)));
    if (setting === undefined) continue;
    const lacksValue = textAfterName(setting.text, setting.word.name) === '';
    const lacksUnit = !setting.word.unit && isTimeNext(new Reader(tokens.slice(count - 1)));
    if (count < tokens.length && (lacksValue || lacksUnit)) break;
    reader.skip(count);
    return toItem(protocol, setting);
  }
  const names = protocol.parameters.map(({ name }) => name);
  const isOwnName =
    tokens[0]?.kind !== 'word' || names.includes(new Reader(tokens).name('a setting', names));
  if (!isOwnName) refuseSystemWord(protocol, textOf(tokens), { nodes, parameters });
  return null;
};

/** A parameter whose value has an apostrophe only before it. */
const STRAY_APOSTROPHE = /^\s*([\w-]+)[\s=:]+'[\w-]+\s*$/;

/** A system's setting may have braces or quotes that are invalid elsewhere in a story, as in `{w: 1}`. */
const tokenizeSettings = (
  { parameters }: Protocol,
  words: readonly SystemWord[],
  text: string,
): readonly StoryToken[] => {
  const isPunctuated = (item: string): boolean =>
    /['"{]/.test(item) && findSystemSetting(words, item) !== undefined;
  if (!text.split(',').some(isPunctuated)) return tokenize(text);
  const choices = parameters.flatMap(({ kind, name }) =>
    kind === 'choice' || kind === 'switch' ? name : [],
  );
  return tokenize(text, (item) => {
    if (isPunctuated(item)) return tokenize(stripPunctuation(item));
    // A choice is one word, so its apostrophe must not pair with that of a system's setting.
    return findName(STRAY_APOSTROPHE.exec(item)?.[1] ?? '', choices) ? tokenize(item) : undefined;
  });
};

/** Returns the part of a vocabulary that reads the settings of the systems that a protocol models. */
export const systemVocabulary = (protocol: Protocol): Pick<Vocabulary, 'systemWords'> => {
  const words = listSystemWords(protocol);
  if (words.length === 0) return {};
  return {
    systemWords: {
      tokenize: (text) => tokenizeSettings(protocol, words, text),
      read: (reader, before) => readSystemSetting(protocol, words, reader, before),
    },
  };
};

/** Removes the texts that still stand in for refused values, so that each mistake is reported once. */
export const withoutRefusedValues = (protocol: Protocol, scenario: Scenario): Scenario => {
  const words = listSystemWords(protocol);
  const kept = Object.entries(scenario.parameters ?? {}).filter(
    ([, value]) => !findSystemSetting(words, `${value}`),
  );
  return { ...scenario, parameters: Object.fromEntries(kept) };
};
