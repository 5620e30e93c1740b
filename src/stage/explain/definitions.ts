import { generalTerms } from '../../protocols/general-terms.ts';
import type { GlossaryTerm } from '../../sim/protocol/glossary.ts';
import { COMMON_TERM_DEFINITIONS, PROTOCOL_TERM_DEFINITIONS } from './stage-words.ts';

/** Definitions, worded to follow a colon. The key is the term in lower case, without spaces or punctuation. */
export type TermDefinitions = ReadonlyMap<string, string>;

const splitWords = (text: string): readonly string[] =>
  text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

const toClause = (definition: string): string =>
  definition
    .replace(/\.(?: \p{Lu}.*)?$/u, '')
    .replace(/^\p{Lu}(?=[\p{Ll} ])(?!\p{Ll}*(?:\p{Lu}|’s))/u, (first) => first.toLowerCase());

const entriesOf = (terms: readonly GlossaryTerm[]): readonly (readonly [string, string])[] =>
  terms.flatMap(({ definition, synonyms = [], term }) =>
    [term, ...synonyms].map((name) => [name, toClause(definition)] as const),
  );

/** Indexes the first sentences of a protocol's glossary, and the stage's own words. The most specific meaning wins. */
export const indexDefinitions = (
  protocol: string,
  terms: readonly GlossaryTerm[],
): TermDefinitions =>
  new Map(
    [
      ...Object.entries(PROTOCOL_TERM_DEFINITIONS[protocol] ?? {}),
      ...entriesOf(terms),
      ...Object.entries(COMMON_TERM_DEFINITIONS),
      ...entriesOf(generalTerms),
    ]
      .map(([name, meaning]) => [splitWords(name).join(''), meaning] as const)
      .reverse(),
  );

/** Returns the meaning of the first term in a label, and of the longest if several start there. */
export const findTermDefinition = (
  definitions: TermDefinitions,
  label: string,
): string | undefined =>
  splitWords(label)
    .flatMap((_, start, words) =>
      words.slice(start).map((_word, cut) => words.slice(start, words.length - cut).join('')),
    )
    .map((phrase) => definitions.get(phrase))
    .find((meaning) => meaning !== undefined);

/**
 * Returns the definition of a message's name, if it describes a message. A term such as “commit” is ignored, since it
 * defines an event and not the message.
 */
export const findMessageDefinition = (
  definitions: TermDefinitions,
  label: string,
): string | undefined => {
  const meaning = definitions.get(splitWords(label.split(/[ (]/, 1).join('')).join(''));
  return meaning && /^(?:\S+ ){1,4}(?:message|request|reply|RPC)\b/.test(meaning)
    ? meaning
    : undefined;
};
