/* Reads a setting as a real system writes it: `acks=1`. A protocol knows the words of all the systems that it models. */

import type { ParameterSpecification } from '../sim/protocol/paper.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import type { ParameterValue } from '../sim/protocol/protocol-setup.ts';
import { excerpt, foldName } from '../story/names.ts';
import { parseTime } from '../story/parse-time.ts';
import { StorySyntaxError } from '../story/tokens.ts';
import { systemNotesOf } from './real-system-notes.ts';
import {
  type ProductSetting,
  productSettingsOf,
  type ReplicationSettings,
} from './real-system-settings.ts';
import { REAL_SYSTEMS } from './real-systems.ts';

/** A real system's setting, with the parameter that stands for it. */
export interface SystemWord extends ProductSetting {
  readonly parameter: ParameterSpecification;
}

/** A typed setting that names a `SystemWord`. */
export interface SystemSetting {
  readonly word: SystemWord;
  readonly text: string;
  /** The value of a count or a time that is given in digits. Any other value can depend on the cluster. */
  readonly literal?: number;
}

/** A cluster in which every form of a value has a meaning. */
const SAMPLE_CLUSTER: ReplicationSettings = { nodes: 5, parameters: { N: 5 } };

/** Lists the settings of all the systems that a protocol models. */
export const listSystemWords = ({ id, parameters }: Protocol): readonly SystemWord[] =>
  REAL_SYSTEMS.filter(({ protocol }) => protocol === id).flatMap((system) =>
    parameters.flatMap((parameter) => {
      const setting = productSettingsOf(system.id)[parameter.name];
      return setting ? { ...setting, parameter } : [];
    }),
  );

/** Replaces the signs and quotes that products put around a value with spaces. */
export const stripPunctuation = (text: string): string =>
  text
    .replace(/[\s=:'"{}]+/g, ' ')
    .replace(/[.;] ?$/, '')
    .trim();

/** Returns a key that is equal for all spellings of one setting and value. */
const keyOf = (text: string): string =>
  stripPunctuation(text)
    .toLowerCase()
    .replace(/ (?:on|yes)$/, ' true')
    .replace(/ (?:off|no)$/, ' false')
    .replace(/[-_. ](?!\d)/g, '');

const shapeOf = (text: string): string => keyOf(text).replace(/\d+/g, '0');

/** Returns the text after a name, or undefined if it does not start with that name. */
export const textAfterName = (text: string, name: string): string | undefined => {
  const words = stripPunctuation(text).split(' ');
  const count = [1, 2, 3, 4, 5].find(
    (each) => foldName(words.slice(0, each).join('')) === foldName(name),
  );
  return count === undefined ? undefined : words.slice(count).join(' ');
};

const listValues = (
  parameter: ParameterSpecification,
  { nodes }: ReplicationSettings,
): readonly ParameterValue[] => {
  if (parameter.kind === 'choice') return parameter.choices.map(({ value }) => value);
  if (parameter.kind === 'switch') return [true, false];
  return Array.from({ length: nodes }, (_, index) => index + 1);
};

/** Lists the spellings of each value. Where two values share one, the first counts. */
const listSpellings = (
  { name, parameter, spell, synonyms }: SystemWord,
  cluster: ReplicationSettings,
) =>
  [spell, synonyms].flatMap((write) =>
    listValues(parameter, cluster).flatMap((value) =>
      [write?.(value, cluster) ?? []]
        .flat()
        // A value such as QUORUM does not name its setting.
        .flatMap((text) =>
          /^[A-Z]+$/.test(text) ? [`${name} ${text}`, `${parameter.name} ${text}`] : text,
        )
        .map((text) => ({ text, value })),
    ),
  );

const parseLiteral = (
  { name, parameter, spell, unit }: SystemWord,
  text: string,
): number | null => {
  const rest = textAfterName(text, name) ?? '';
  if (unit) return parseTime(/^[\d.]+$/.test(rest) ? `${rest} ${unit}` : rest);
  return spell && parameter.kind === 'count' && /^\d{1,15}$/.test(rest) ? Number(rest) : null;
};

/** Recognises a text that is exactly one setting with its value. */
export const findSystemSetting = (
  words: readonly SystemWord[],
  text: string,
): SystemSetting | undefined => {
  const shape = shapeOf(text);
  for (const word of words) {
    const literal = parseLiteral(word, text);
    if (literal !== null) return { word, text, literal };
    if (listSpellings(word, SAMPLE_CLUSTER).some((each) => shapeOf(each.text) === shape))
      return { word, text };
  }
  return undefined;
};

const describeRefusal = ({ text, word }: SystemSetting, cluster: ReplicationSettings): string => {
  const { approximation = '', name, parameter, spell, unit } = word;
  if (unit) return `Give ${name} as a time in ${unit}.`;
  if (spell && parameter.kind === 'count' && !word.synonyms)
    return `Give ${name} as a whole number.`;
  const texts = new Set(listSpellings(word, cluster).map(({ text }) => text));
  return texts.size > 0
    ? `${excerpt(text)} is not modelled. Use one of: ${[...texts].join(', ')}.`
    : `Set "${parameter.name}" instead of ${name}. ${approximation}`.trimEnd();
};

/** Returns the value that a setting has in a cluster. Throws a `StorySyntaxError` if it has none. */
export const resolveSystemSetting = (
  { parameters }: Protocol,
  setting: SystemSetting,
  given: ReplicationSettings,
): ParameterValue => {
  const defaults = Object.fromEntries(parameters.map((each) => [each.name, each.default]));
  const cluster = { ...given, parameters: { ...defaults, ...given.parameters } };
  const value =
    setting.literal ??
    listSpellings(setting.word, cluster).find(({ text }) => keyOf(text) === keyOf(setting.text))
      ?.value;
  if (value === undefined) throw new StorySyntaxError(describeRefusal(setting, cluster));
  return value;
};

/** Throws a `StorySyntaxError` with the alternatives if a text that was not recognised starts with a system's word. */
export const refuseSystemWord = (
  protocol: Protocol,
  text: string,
  cluster: ReplicationSettings,
): void => {
  const word = listSystemWords(protocol).find(
    ({ examples = [], name, parameter }) =>
      name !== parameter.name &&
      [name, ...examples].some((each) => textAfterName(text, each) !== undefined),
  );
  if (word) throw new StorySyntaxError(describeRefusal({ text, word }, cluster));
  const unmodelled = REAL_SYSTEMS.filter((each) => each.protocol === protocol.id)
    .flatMap((system) => systemNotesOf(system).unmodelled ?? [])
    .find(({ names }) => names.some((name) => textAfterName(text, name) !== undefined));
  if (unmodelled) throw new StorySyntaxError(unmodelled.text);
};
