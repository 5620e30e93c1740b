import { actionVerbs } from './action-words.ts';
import { isChangeText } from './change-text.ts';
import { closestName, findName, foldName } from './names.ts';
import { operationKinds } from './operation-words.ts';
import { findProtocolId } from './protocol-names.ts';
import { settingNames } from './settings.ts';
import type { Vocabulary } from './vocabulary.ts';

/** The keywords that start a line, each with its synonyms. */
const lineKeywords = {
  on: ['protocol'],
  with: ['settings'],
  without: ['disable'],
  change: [],
  expect: ['expects', 'assert'],
  highlight: ['points', 'highlights', 'point'],
  awaits: ['await'],
  question: ['ask'],
  afterwards: ['afterward'],
  opens: [],
  ends: ['end', 'duration'],
} as const satisfies Record<string, readonly string[]>;

type LineKeyword = keyof typeof lineKeywords;

/** The standard keywords that start a line. */
export const lineWords = Object.keys(lineKeywords) as readonly LineKeyword[];

/** The kind of a line, and its text without the keyword or bullet. */
export interface ClassifiedLine {
  readonly kind: LineKeyword | 'option' | 'event' | 'description' | 'unknown';
  readonly rest: string;
}

/** In lower case, these words never start a line of the description. */
const RESERVED = /^(?:on|with|without|expect|points|awaits|ask|afterwards)\s/;
const BULLET = /^(?:[-*+–—−](?=[\s"“])|[•◦▪‣·●\uf0b7]|(?:\d{1,2}|[a-eA-E])[.)](?=\s))\s*/;
const TIME_FIRST = /^(?:(?:at|@)\s*)?(?:t\s*=\s*)?(?=\.?\d)/i;
const TIME_LAST = /^([^"“]*\S)\s+at\s+(\d[^"“]{0,30})(["“].*)?$/is;
const NODE_COUNT = /^\d+\s+(?:node|server|replica|processe|client)s?\b/i;
const STATE = /^disk [^"“{]{1,200}\{/i;
const WORLD = /(?:^|, ?)world:? (?:calif|virg|s[aã]o|dubl|pune|tok|syd)[^,.]{0,9}\b[nc]\d/i;
const SPELLED_COUNT =
  /\b(?:one|two|three|four|five|six|seven|eight|nine|ten)(?= (?:node|server|replica|client))/gi;
const FILLER =
  /\d|\/|^(?:.?|to|on|off|of|and|not|every|from|until|prefers|ms|breaks|violate[sd]|holds|lineari[sz]ability|rule)$/i;

/** Returns whether a text ends like a sentence. */
export const endsSentence = (text: string): boolean => /[.!?…:)”"’]$/u.test(text);

const choiceValues = ({ parameters }: Vocabulary): readonly string[] =>
  parameters.flatMap((each) =>
    each.kind === 'choice' ? each.choices.map(({ value }) => value) : [],
  );

/** Lists the words of a phrase that are not part of a known name, which may span several words. */
const unknownWords = (phrase: string, known: readonly string[]): readonly string[] => {
  const words = phrase
    .replace(SPELLED_COUNT, '')
    .split(/[\s=.]+/)
    .filter((word) => word !== '');
  const folded = new Set(known.map((name) => foldName(name.replace(/.*\//, ''))));
  const unknown: string[] = [];
  while (words.length > 0) {
    const length = [7, 6, 5, 4, 3, 2, 1].find((size) =>
      folded.has(foldName(words.slice(0, size).join(''))),
    );
    if (length === undefined && !FILLER.test(words[0] ?? '')) unknown.push(words[0] ?? '');
    words.splice(0, length ?? 1);
  }
  return unknown;
};

/** Decides whether the text after a keyword is a sentence, by counting words that no setting uses. */
const isProse = (rest: string, vocabulary: Vocabulary): boolean => {
  if (findProtocolId(rest, vocabulary.protocols ?? []) !== undefined) return false;
  if (WORLD.test(rest)) return false;
  const { rules = [], properties = [], settings } = vocabulary;
  const names = ['safe', ...rules, ...properties, ...Object.keys(settings)];
  const known = [
    ...names,
    ...choiceValues(vocabulary),
    ...settingNames(vocabulary),
    ...operationKinds,
  ];
  const clauses = rest
    .slice(0, 300)
    .split(',')
    .map((clause) => unknownWords(clause, known));
  const most = Math.max(...clauses.map(({ length }) => length));
  if (most === 0 || closestName(rest, names) !== undefined) return false;
  if (!/[.!?…:,]["”’)]?$/.test(rest)) return most >= (/\d|\/|-.*-/.test(rest) ? 3 : 2);
  const isMisspelt = clauses.flat().every((word) => closestName(word, known) !== undefined);
  return most > 1 || !isMisspelt || !/\b\d/.test(rest);
};

const classifyStatement = (text: string, vocabulary: Vocabulary): ClassifiedLine => {
  const [, first = '', rest = ''] = /^([\w-]+)(?:\s*[:=]\s*|\s+)(.*)$/s.exec(text) ?? [];
  const kind = lineWords.find((word) =>
    [word, ...lineKeywords[word]].some((each) => each === first.toLowerCase()),
  );
  if (kind !== undefined && (kind !== 'change' || isChangeText(rest))) return { kind, rest };
  if (NODE_COUNT.test(text) || STATE.test(text) || WORLD.exec(text)?.index === 0)
    return { kind: 'with', rest: text };
  if (TIME_FIRST.test(text)) return { kind: 'event', rest: text.replace(TIME_FIRST, '') };
  const [, action, time, caption = ''] = TIME_LAST.exec(text) ?? [];
  if (action !== undefined) return { kind: 'event', rest: `${time} ${action} ${caption}` };
  const isSetting =
    (/^(?:\d|o(?:n|ff)$)/i.test(rest) || findName(rest, choiceValues(vocabulary)) !== undefined) &&
    findName(first, settingNames(vocabulary)) !== undefined;
  return { kind: isSetting ? 'with' : 'unknown', rest: text };
};

const isDescription = (
  text: string,
  { kind, rest }: ClassifiedLine,
  vocabulary: Vocabulary,
): boolean => {
  if (RESERVED.test(text) || kind === 'change') return false;
  if (text.startsWith('"')) return true;
  // "At 1 s the leader crashes." describes an event that the script lists further down.
  if (kind === 'event') {
    const action = rest.replace(/["“].*/, '');
    const hasSubject =
      /\b(?:the|a|is)\b|\d ?[a-z]*s,? (?:[nc]\d+|leader|primary)(?! (?:put|get|write|read)\b)/i.test(
        action,
      );
    return (
      !/^\d/.test(text) &&
      (/[.!?,]$/.test(text) ||
        hasSubject ||
        unknownWords(action, [...actionVerbs, ...operationKinds, 'leader', 'nodes', 'seconds'])
          .length > 1)
    );
  }
  if (kind === 'highlight' || kind === 'awaits') return true;
  if ((kind === 'opens' || kind === 'ends') && !/\d/.test(rest)) return true;
  if (kind === 'question' || kind === 'afterwards') return !/^["“]/.test(rest);
  if (kind !== 'unknown') return isProse(rest, vocabulary);
  const [, first = '', others = ''] = /^(\S+)\s+(.*)$/s.exec(text) ?? [];
  return (
    closestName(first, ['with', 'without', 'expect']) === undefined || isProse(others, vocabulary)
  );
};

/**
 * Classifies a line after the heading. `inDescription` is true until the first line that is not prose;
 * there, "With nodes 3" is a setting and "With three nodes, one may fail." is a sentence.
 */
export const classifyLine = (
  text: string,
  vocabulary: Vocabulary,
  inDescription: boolean,
): ClassifiedLine => {
  const bare = text.replace(BULLET, '');
  const line = classifyStatement(bare, vocabulary);
  if (bare !== text && !inDescription) {
    const isOption = line.kind === 'unknown' || /^\S+\s+(?:is\s|->|→)/.test(bare);
    if (isOption) return { kind: 'option', rest: bare };
  }
  return inDescription && isDescription(bare, line, vocabulary)
    ? { kind: 'description', rest: text }
    : line;
};
