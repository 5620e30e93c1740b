import type { RuleId } from '../sim/data/identifiers.ts';
import type { Micros } from '../sim/data/time.ts';
import type { StorySettings } from '../sim/protocol/story-words.ts';
import type { Challenge } from '../sim/scenario/challenge.ts';
import type { ScriptEntry } from '../sim/scenario/intervention.ts';
import type { Caption, ExpectedValue } from '../sim/scenario/scenario.ts';
import { MAX_SCRIPT_ENTRIES } from '../sim/scenario/scenario.ts';
import { actionVerbs, readAction, type StoryActionContext } from './action-words.ts';
import { CHANGE_HINT, endsLikeProse, findChangeMistake, readChange } from './change-text.ts';
import { type ExpectationItem, readExpectation } from './expectation-text.ts';
import { readBoundary } from './heading.ts';
import { type ClassifiedLine, classifyLine, endsSentence, lineWords } from './line-kind.ts';
import { closestName, excerpt, findName } from './names.ts';
import { isLinkNext, isListedNodeNext, isNodeNext, peekNode } from './node-names.ts';
import { findProtocolId, findVariant } from './protocol-names.ts';
import { type ChallengeKeyword, challengeReaders, challengeWords } from './read-challenge.ts';
import { normalizeSettings, readSetting } from './read-settings.ts';
import { type EmptyPart, mergeSettings, startingSettings, withEmptyPart } from './settings.ts';
import {
  readAwaited,
  readExpectedValue,
  readOption,
  readPointer,
  readQuestion,
} from './stop-words.ts';
import type { Story, StoryNotice } from './story.ts';
import { readTime } from './time-text.ts';
import {
  MissingLineError,
  Reader,
  StoryLimitError,
  StorySyntaxError,
  type StoryToken,
  splitAtCommas,
  tokenize,
} from './tokens.ts';
import type { Vocabulary } from './vocabulary.ts';
import { peekWorldRegion } from './world-settings.ts';

/** A trimmed line of a story. */
export interface StoryTextLine {
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
}

/** The parser's state for one story. */
export interface StoryParserState {
  readonly summary: string[];
  settings: StorySettings;
  readonly emptyParts: Set<EmptyPart>;
  protocol: string | null;
  /** The ID of the real system that the `on` line names. */
  system?: string;
  readonly rulesOff: RuleId[];
  rule: Story['rule'];
  readonly items: ExpectationItem[];
  readonly expectedValues: ExpectedValue[];
  readonly script: ScriptEntry[];
  readonly captions: Caption[];
  /** The indexes of the captions that hold a further question of the caption before. */
  readonly followUps: Set<number>;
  /** The number of option lines under each caption, including those with errors. */
  readonly optionCounts: number[];
  /** The lines that are valid but may not mean what their author intended. */
  readonly notices: StoryNotice[];
  afterwards: string | null;
  challenge?: Challenge;
  /** Settings that depend on the others, and so are applied after them. */
  readonly phrases: (() => void)[];
  /** Checks that run after the whole story has been parsed. */
  readonly checks: (() => void)[];
  /** Whether the number of clients is given, so that the script cannot add any. */
  hasClientCount: boolean;
  opensAtMicros: Micros | null;
  endsAtMicros: Micros | null;
  /** The current line, and the source lines of the parts parsed so far. */
  line: number;
  readonly lines: {
    readonly script: number[];
    readonly captions: number[];
    readonly settings: Record<string, number>;
  };
}

/** Creates the state for a story whose heading is on this line. */
export const emptyDraft = (line: number, { defaultNodes = 5 }: Vocabulary): StoryParserState => ({
  summary: [],
  settings: { ...startingSettings, nodes: defaultNodes },
  emptyParts: new Set(),
  protocol: null,
  rulesOff: [],
  rule: null,
  items: [],
  expectedValues: [],
  script: [],
  captions: [],
  followUps: new Set(),
  optionCounts: [],
  notices: [],
  afterwards: null,
  phrases: [],
  checks: [],
  hasClientCount: false,
  opensAtMicros: null,
  endsAtMicros: null,
  line,
  lines: { script: [], captions: [], settings: {} },
});

/** Records the current line as the source of a part of the scenario. */
const noteLine = ({ lines, line }: StoryParserState, part: string) => {
  lines.settings[part] = line;
};

const keepNotices = (draft: StoryParserState, { notices }: Reader): void => {
  for (const sentence of notices.splice(0))
    draft.notices.push({ line: draft.line, sentence, isError: true });
};

/** Calls `read` and records any syntax error against the current line. */
export type TryParseLine = (read: () => void) => void;

type LineReader = (
  tokens: readonly StoryToken[],
  draft: StoryParserState,
  attempt: TryParseLine,
  vocabulary: Vocabulary,
) => void;

/** Reads every item of a list. Within a part, items are separated by "and" or by nothing. */
const readItems = (
  parts: readonly (readonly StoryToken[])[],
  attempt: TryParseLine,
  read: (reader: Reader) => void,
): void => {
  for (const part of parts) {
    attempt(() => {
      const reader = new Reader(part);
      do {
        reader.take('and');
        read(reader);
        reader.take('.');
      } while (reader.peek() !== null);
    });
  }
};

/** A comma inside the keys of a workload, or the nodes of a region, does not end the setting. */
const continuesSetting = (after: Reader, before: readonly StoryToken[]): boolean =>
  /^world$/i.test(before[0]?.text ?? '')
    ? peekWorldRegion(after) !== undefined || (isNodeNext(after) && isListedNodeNext(after))
    : /^regions?$/i.test(before[0]?.text ?? '')
      ? isNodeNext(after) && isListedNodeNext(after) && after.peek(1)?.text[0] !== 'c'
      : isNodeNext(new Reader(before.slice(0, 1))) &&
        before.length < 100 &&
        !before.some(({ text }) => /^(?:every|prefers?|at)$/i.test(text));

/** Nor does a comma between the servers that share a state: `disk n1, n2 {…}`. */
const continuesDisk = (after: Reader, before: readonly StoryToken[]): boolean =>
  /^disk$/i.test(before[0]?.text ?? '') &&
  [1, 2].some((count) => peekNode(new Reader(before.slice(-count)))?.length === count) &&
  peekNode(after, after.keyword() === 'and' ? 1 : 0) !== null;

/** Splits a `with` line into its settings. A comma between the numbers of a list does not end one. */
const splitSettings = (text: string, { parameters, phrases = {}, systemWords }: Vocabulary) =>
  splitAtCommas(
    (systemWords?.tokenize ?? tokenize)(text),
    (after, before) =>
      continuesSetting(after, before) ||
      continuesDisk(after, before) ||
      (findName(before[0]?.text ?? '', Object.keys(phrases)) !== undefined &&
        /^(?:[tn]?[\d₀-₄]|[-+.]\d|t_?(?:s|server|utc)?$)/.test(after.keyword() ?? '') &&
        !/^(?:node|client|server)s?$/.test(after.keyword(1) ?? '')) ||
      (parameters.some(
        ({ kind, name }) => kind === 'perServer' && name === before[0]?.text.toLowerCase(),
      ) &&
        after.isNumberNext() &&
        after.peek(1)?.kind !== 'word'),
  ).map((item) =>
    findName(item[0]?.text ?? '', Object.keys(phrases)) ? item : normalizeSettings(item),
  );

const addSettings = (draft: StoryParserState, settings: StorySettings, line = draft.line): void => {
  draft.settings = mergeSettings(draft.settings, settings);
  for (const [part, values] of Object.entries(settings)) {
    draft.lines.settings[part] = line;
    for (const name of Object.keys(Object(values))) draft.lines.settings[`${part} ${name}`] = line;
  }
};

/** Adds the settings that a phrase stands for, unless the story has given one of them another value. */
const addPhrase = (draft: StoryParserState, settings: StorySettings, line: number): void => {
  const { nodes, disks = {} } = draft.settings;
  const twice = Object.keys(settings.disks ?? {}).find((id) => id in disks);
  if (twice !== undefined)
    throw new StorySyntaxError(`The story gives ${twice} two states. Keep one.`);
  if ('nodes' in draft.lines.settings && (settings.nodes ?? nodes) !== nodes)
    throw new StorySyntaxError(
      `These times are for ${settings.nodes} servers, not ${nodes}. Remove "nodes ${nodes}".`,
    );
  addSettings(draft, settings, line);
};

const readWith = (
  text: string,
  draft: StoryParserState,
  attempt: TryParseLine,
  vocabulary: Vocabulary,
): void =>
  readItems(splitSettings(text, vocabulary), attempt, (reader) => {
    draft.hasClientCount ||= /^clients?$/.test(reader.keyword() ?? '');
    const item = readSetting(reader, vocabulary, draft.settings);
    const { line } = draft;
    if ('settings' in item) addSettings(draft, item.settings);
    if (item.kind === 'phrase')
      draft.phrases.push(() =>
        attempt(() =>
          addPhrase(
            draft,
            item.expand(draft.settings, (sentence) => draft.notices.push({ line, sentence })),
            line,
          ),
        ),
      );
    else if (item.kind === 'empty') {
      draft.emptyParts.add(item.part);
      draft.settings = withEmptyPart(draft.settings, item.part);
    }
    keepNotices(draft, reader);
  });

/** A comma continues an expected value before a number, or in a result before a word that is no property: `is A, B`. */
const continuesValue =
  ({ properties = [] }: Vocabulary) =>
  (after: Reader, before: readonly StoryToken[]): boolean =>
    before.length < 200 &&
    before.slice(2, -1).some(({ text }) => text === 'is') &&
    (after.isNumberNext() ||
      (before[0]?.text === 'outcome' &&
        before.at(-1)?.kind === 'word' &&
        (after.keyword(1) ?? ',') === ',' &&
        closestName(after.word() ?? 'safe', [
          'safe',
          'safety',
          'linearizability',
          ...properties,
        ]) === undefined));

const readExpect: LineReader = (tokens, draft, attempt, vocabulary) =>
  readItems(splitAtCommas(tokens, continuesValue(vocabulary)), attempt, (reader) => {
    const expected = readExpectedValue(reader, vocabulary.properties);
    if (expected !== null)
      return noteLine(draft, `expectedValues ${draft.expectedValues.push(expected) - 1}`);
    const item = readExpectation(reader, vocabulary);
    if (item.kind === 'safe' && vocabulary.safe.length === 0) {
      throw new StorySyntaxError(
        'This protocol has no invariants for "safe" to check. Name the properties.',
      );
    }
    draft.items.push(item);
    noteLine(draft, 'expectations');
    if (item.kind === 'one') noteLine(draft, `property ${item.verdict}`);
  });

const readWithout: LineReader = (tokens, draft, attempt, { rules = [], properties, parameters }) =>
  readItems(splitAtCommas(tokens), attempt, (reader) => {
    const switches = parameters.filter(({ kind }) => kind === 'switch').map(({ name }) => name);
    if (reader.peek(1) !== null) reader.take('the', 'rule');
    const typed = reader.name('a rule such as raft/majority', [...rules, ...switches]);
    const id = findName(typed, rules) ?? typed;
    reader.take('rule');
    if (switches.includes(id)) {
      draft.settings = mergeSettings(draft.settings, { parameters: { [id]: false } });
      return;
    }
    const isOff = !reader.take('would');
    if (isOff) noteLine(draft, `rulesOff ${draft.rulesOff.push(id) - 1}`);
    noteLine(draft, 'rulesOff');
    if (isOff && (reader.peek() === null || reader.keyword() === 'and')) return;
    if (!reader.take('violates', 'violate', 'breaks', 'break')) {
      reader.fail('a comma, "violates" or "would violate"');
    }
    const breaks = reader.name('a property such as raft/election-safety', properties);
    noteLine(draft, `property ${breaks}`);
    if (draft.rule !== null)
      throw new StorySyntaxError('Only one rule in a story can use "violates".');
    draft.rule = { id, breaks, isOff };
  });

const addChange = (text: string, draft: StoryParserState): void => {
  const [blank, formula] = readChange(text);
  const { changes = {} } = draft.settings;
  if (Object.hasOwn(changes, blank))
    throw new StorySyntaxError(`The story changes ${excerpt(blank)} twice. Keep one line.`);
  draft.settings = { ...draft.settings, changes: { ...changes, [blank]: formula } };
  noteLine(draft, `changes ${blank}`);
};

/** Splits the text after `on` into the protocol's name and any settings that follow it. */
const splitProtocolLine = (
  text: string,
  { protocols = [] }: Vocabulary,
): readonly [protocol: string, settings: string] => {
  const line = text.replace(/\s(?:\/\/|#).*/, '');
  const whole = findProtocolId(line, protocols);
  if (whole !== undefined) return [whole, ''];
  const [, name = line, settings = ''] = /^(.*?)(?:,?\swith\s|,)(.*)$/is.exec(line) ?? [];
  const id = findProtocolId(name, protocols);
  const variant = id === undefined ? findVariant(name, protocols) : undefined;
  return variant === undefined
    ? [id ?? name.trim().toLowerCase(), settings]
    : [variant.id, [variant.setting, settings].filter((each) => each !== '').join(', ')];
};

/** Adds the settings of a real system, beneath the story's own. Returns its protocol, or null for any other name. */
const readSystem = (
  typed: string,
  draft: StoryParserState,
  { protocols = [], systems = [] }: Vocabulary,
): string | null => {
  const system = systems.find(({ aliases = [], id, name }) =>
    [id, name, ...aliases].some((each) => findName(typed, [each])),
  );
  if (system === undefined || protocols.some(({ id }) => id === typed)) return null;
  const { nodes, parameters, rulesOff = [] } = system.settings;
  if (nodes !== undefined && !('nodes' in draft.lines.settings)) addSettings(draft, { nodes });
  if (parameters) draft.settings = mergeSettings({ parameters }, draft.settings);
  draft.rulesOff.push(...rulesOff.filter((id) => !draft.rulesOff.includes(id)));
  draft.system = system.id;
  return system.protocol;
};

const actionContext = (
  draft: StoryParserState,
  vocabulary: Vocabulary,
  atMicros: Micros,
): StoryActionContext => {
  const earlier = () =>
    draft.script
      .filter((entry) => entry.atMicros <= atMicros)
      .sort((a, b) => a.atMicros - b.atMicros)
      .map(({ intervention }) => intervention);
  return {
    vocabulary,
    regions: draft.settings.regions,
    servers: () => {
      const servers = new Set(
        Array.from({ length: draft.settings.nodes ?? 0 }, (_, index) => `n${index + 1}`),
      );
      for (const action of earlier()) {
        if (action.kind === 'addNode') servers.add(action.node);
        if (action.kind === 'removeNode') servers.delete(action.node);
      }
      return [...servers];
    },
    hasCutLinks: () =>
      (earlier().findLast(({ kind }) => ['cut', 'partition', 'heal'].includes(kind))?.kind ??
        'heal') !== 'heal',
  };
};

/** Reads an action. If it fails at the bare name of a region, the error says how to write that. */
const readActionIn = (
  reader: Reader,
  context: StoryActionContext,
): ReturnType<typeof readAction> => {
  try {
    return readAction(reader, context);
  } catch (error) {
    const typed = peekWorldRegion(reader)?.region ?? reader.keyword();
    if (
      error instanceof StorySyntaxError &&
      context.regions?.names.some(({ name }) => name === typed)
    )
      throw new StorySyntaxError(`"${typed}" is a region. Did you mean "region-${typed}"?`);
    throw error;
  }
};

/** Bounds what `all` and ranges expand to. */
const checkLength = ({ script }: StoryParserState): void => {
  if (script.length > MAX_SCRIPT_ENTRIES)
    throw new StoryLimitError(
      'With this line, the story has more than 2,000 actions. Shorten it, or split it into several.',
    );
};

const readEvent: LineReader = (tokens, draft, attempt, vocabulary) => {
  const parts = splitAtCommas(
    tokens,
    (after) => isListedNodeNext(after) || isLinkNext(after) || after.keyword(1) === '=',
  );
  const [first = new Reader([]), ...others] = parts.map((part) => new Reader(part));
  let when: Omit<ScriptEntry, 'intervention'> = { atMicros: readTime(first) };
  if (first.take('after')) {
    first.expect('step', '12 ms after step 3');
    when = { ...when, afterStep: first.whole('a whole number from 0 to 1,000,000', 0, 1_000_000) };
  }
  first.take(':', '-', '->', ',');
  if (first.take('question', 'ask')) {
    // A question with its own time is also the caption of its stop.
    const question = first.peek() ?? first.fail('a question in quotes');
    draft.captions.push({ atMicros: when.atMicros, text: question.text });
    draft.lines.captions.push(draft.line);
    readAsk(tokens.slice(tokens.indexOf(question)), draft, attempt, vocabulary);
    return;
  }
  const readers = first.peek() === null ? others : [first, ...others];
  if (readers.length === 0) {
    throw new StorySyntaxError(
      'Nothing happens at this time. Add an action, as in "12 ms crash n1", or a caption in quotes.',
    );
  }
  const readPart = (reader: Reader): void => {
    do {
      reader.take('and');
      reader.take('then', 'caption', 'say');
      if (reader.peek()?.kind === 'text') break;
      checkLength(draft);
      for (const intervention of readActionIn(
        reader,
        actionContext(draft, vocabulary, when.atMicros),
      )) {
        draft.script.push({ ...when, intervention });
        draft.lines.script.push(draft.line);
      }
      checkLength(draft);
    } while (reader.take('and', 'then'));
    keepNotices(draft, reader);
    if (reader.keyword() === 'for')
      reader.end('this action', 'Undo it on a later line, with "restart", "resume" or "heal".');
    reader.take('-', ':');
    if (reader.peek()?.kind !== 'text') reader.end('this action');
    else if (reader !== readers.at(-1))
      reader.end('this action', 'The caption comes last on its line.');
    else {
      draft.captions.push({ atMicros: when.atMicros, text: reader.text('a caption') });
      draft.lines.captions.push(draft.line);
      reader.end(
        'the caption',
        'The caption comes last on its line; write \\" for a quote inside it.',
      );
    }
  };
  for (const reader of readers) attempt(() => readPart(reader));
};

/** Updates a stop, by default the last one. */
const addToStop = (
  { captions }: StoryParserState,
  update: (caption: Caption) => Partial<Caption>,
  index = captions.length - 1,
) => {
  const caption = captions[index];
  if (caption === undefined) {
    throw new MissingLineError(
      'This line needs a caption above it, such as: 12 ms "n1 is the leader."',
      0,
    );
  }
  captions[index] = { ...caption, ...update(caption) };
};

const readPoints: LineReader = (tokens, draft, attempt) =>
  readItems(splitAtCommas(tokens), attempt, (reader) => {
    reader.take('at', 'to');
    const pointer = readPointer(reader);
    addToStop(draft, ({ points = [] }) => ({
      points: pointer === null ? points : [...points, pointer],
    }));
  });

const readAwaits = (tokens: readonly StoryToken[], draft: StoryParserState) => {
  const reader = new Reader(tokens);
  const awaits = readAwaited(reader);
  reader.end('the condition');
  // The action happens at the time that the author wrote, not at that of a further question.
  const index = draft.captions.findLastIndex((_, each) => !draft.followUps.has(each));
  addToStop(draft, () => ({ awaits }), index);
};

const readAsk: LineReader = (tokens, draft, attempt, { properties = [] }) => {
  const above = draft.captions.at(-1);
  if (above?.ask !== undefined) {
    // A stop has one question, so a further one gets its own stop at the next microsecond.
    const { ask: _ask, awaits: _awaits, ...caption } = above;
    draft.followUps.add(draft.captions.length);
    draft.captions.push({ ...caption, atMicros: above.atMicros + 1 });
    draft.lines.captions.push(draft.line);
  }
  // Set first, so that an error in the question is not reported again for each option.
  addToStop(draft, () => ({
    ask: { question: '?', answer: { kind: 'option', option: 1 }, options: [] },
  }));
  const reader = new Reader(tokens);
  if (tokens[0]?.kind === 'word' && tokens.slice(1).some(({ text }) => text.endsWith('?')))
    reader.fail('a question in quotes');
  const ask = readQuestion(reader);
  reader.end('the answer');
  const answer =
    ask.answer.kind === 'holds'
      ? { ...ask.answer, monitor: findName(ask.answer.monitor, properties) ?? ask.answer.monitor }
      : ask.answer;
  addToStop(draft, () => ({ ask: { ...ask, answer } }));
  const place = draft.captions.length - 1;
  draft.optionCounts[place] = 0;
  noteLine(draft, `captions ${place} answer`);
  draft.checks.push(() =>
    attempt(() => {
      const count = draft.optionCounts[place] ?? 0;
      if (count < 2 || count > 5) {
        throw new StorySyntaxError(
          `A question needs two to five options, but this one has ${count}. Write each on its own line: - "n1" -> "Correct."`,
        );
      }
    }),
  );
};

const readChoice = (tokens: readonly StoryToken[], draft: StoryParserState) => {
  const reader = new Reader(tokens);
  const option = readOption(reader);
  reader.end('the reply');
  addToStop(draft, ({ ask }) => {
    if (ask === undefined) {
      throw new MissingLineError(
        'This option needs a "question" line above it.',
        draft.lines.captions.at(-1) ?? 0,
      );
    }
    return { ask: { ...ask, options: [...ask.options, option] } };
  });
};

const readAfterwards = (tokens: readonly StoryToken[], draft: StoryParserState) => {
  const reader = new Reader(tokens);
  draft.afterwards = reader.text('a sentence in quotes');
  reader.end('the sentence');
};

const readBoundaryLine =
  (key: 'opensAtMicros' | 'endsAtMicros'): LineReader =>
  (tokens, draft) => {
    const reader = new Reader(tokens);
    draft[key] = readBoundary(reader);
    reader.end('the time');
  };

const readChallengeLine = (
  keyword: ChallengeKeyword,
  text: string,
  draft: StoryParserState,
  attempt: TryParseLine,
  vocabulary: Vocabulary,
): void => {
  let challenge = draft.challenge ?? { goal: '', conditions: [], allowances: [] };
  draft.challenge = challenge;
  if (keyword === 'goal') noteLine(draft, 'challenge');
  readItems(splitAtCommas(tokenize(text)), attempt, (reader) => {
    const context = actionContext(draft, vocabulary, challenge.fromMicros ?? 0);
    const changes = challengeReaders[keyword](reader, challenge, context);
    for (const [field, value] of Object.entries(changes)) {
      noteLine(draft, `challenge ${field}`);
      if (!Array.isArray(value)) continue;
      if (value.length > MAX_SCRIPT_ENTRIES)
        throw new StorySyntaxError('The challenge is too long.');
      noteLine(draft, `challenge ${field} ${value.length - 1}`);
    }
    challenge = { ...challenge, ...changes };
  });
  draft.challenge = challenge;
};

const unknownLine = (text: string): StorySyntaxError => {
  const [first = ''] = text.split(/\s/, 1);
  if (/^["“]|^[nc]\d+$/i.test(first) || findName(first, ['kill', ...actionVerbs]) !== undefined) {
    return new StorySyntaxError('This line needs a time at its start, such as "1 s".');
  }
  if (findName(first, challengeWords) !== undefined)
    return new StorySyntaxError(
      'Start the challenge below the "on" line, with: goal "Lose a write."',
    );
  if (/^change$/i.test(first)) return new StorySyntaxError(CHANGE_HINT);
  const closest = closestName(first, [...lineWords, ...challengeWords]);
  if (closest === first.toLowerCase())
    return new StorySyntaxError(`Expected more after "${first}" on the same line.`);
  const hint =
    closest === undefined
      ? `Start the line with a time, // for a comment, or one of: ${lineWords.join(', ')}. The description goes directly under the heading.`
      : `Did you mean "${closest}"?`;
  return new StorySyntaxError(`Unknown keyword ${excerpt(first)}. ${hint}`);
};

const readSummary = (text: string, { summary }: StoryParserState): void => {
  const last = summary.at(-1);
  if (text.startsWith('"')) {
    const [token, more] = tokenize(text);
    summary.push(token !== undefined && more === undefined ? token.text : text);
    return;
  }
  const continues = last !== undefined && !endsSentence(last);
  if (!continues && !endsSentence(text) && /^(?![nc]\d+\b)[a-z]/.test(text))
    throw unknownLine(text);
  summary.push(text);
};

const MAX_DESCRIPTION_LINES = 200;

const SENTENCE = /^\p{Lu}.*[.!]$/u;

const readers = {
  expect: readExpect,
  without: readWithout,
  highlight: readPoints,
  awaits: readAwaits,
  question: readAsk,
  option: readChoice,
  afterwards: readAfterwards,
  opens: readBoundaryLine('opensAtMicros'),
  ends: readBoundaryLine('endsAtMicros'),
  event: readEvent,
};

const translated = (
  tokens: readonly StoryToken[],
  draft: StoryParserState,
  { translate }: Vocabulary,
): readonly StoryToken[] =>
  tokens.map((token, index) => {
    if (translate === undefined || token.kind !== 'word') return token;
    const isValue = /^(?:is|lookup|=)$/i.test(tokens[index - 1]?.text ?? '');
    const notify = (sentence: string) => draft.notices.push({ line: draft.line, sentence });
    const text = translate(token.text, { settings: draft.settings, isValue, notify });
    return { ...token, text };
  });

const readLine = (
  { kind, rest }: ClassifiedLine,
  draft: StoryParserState,
  vocabulary: Vocabulary,
  attempt: TryParseLine,
): void => {
  if (kind === 'unknown') throw unknownLine(rest);
  if (kind === 'description') readSummary(rest, draft);
  else if (kind === 'change') addChange(rest, draft);
  else if (kind === 'with') readWith(rest, draft, attempt, vocabulary);
  else if (kind === 'on') {
    const [name, settings] = splitProtocolLine(rest, vocabulary);
    const protocol = readSystem(name, draft, vocabulary) ?? name;
    if (draft.protocol !== null && draft.protocol !== protocol) {
      throw new StorySyntaxError(
        `The story already runs on ${draft.protocol}. Keep one "on" line.`,
      );
    }
    draft.protocol = protocol;
    noteLine(draft, 'protocol');
    if (settings !== '') readWith(settings, draft, attempt, vocabulary);
  } else {
    const stop = draft.captions.length - 1;
    if (kind === 'option') draft.optionCounts[stop] = (draft.optionCounts[stop] ?? 0) + 1;
    readers[kind](translated(tokenize(rest), draft, vocabulary), draft, attempt, vocabulary);
  }
};

const applyPhrases = ({ phrases }: StoryParserState): void => {
  for (const apply of phrases.splice(0)) apply();
};

/** A sentence of the description can have the form of a change. It is one only if its blank and formula are valid. */
const classifyChange = (
  { number, text }: StoryTextLine,
  previous: StoryTextLine | undefined,
  change: ClassifiedLine,
  draft: StoryParserState,
  vocabulary: Vocabulary,
): ClassifiedLine => {
  const continues = previous !== undefined && !endsSentence(previous.text);
  const mayBeProse = continues || !/^[a-z]/.test(text) || endsSentence(text);
  const mistake = mayBeProse ? findChangeMistake(change.rest, vocabulary) : null;
  if (mistake === null) return change;
  if (!endsLikeProse(text))
    draft.notices.push({
      line: number,
      sentence: `This line is read as part of the description, and does not change the algorithm. ${mistake}`,
      isError: true,
    });
  return { kind: 'description', rest: text };
};

/** Reads the lines after a heading into a draft. Settings go first, because `all` depends on them. */
export const readLines = (
  lines: readonly StoryTextLine[],
  draft: StoryParserState,
  vocabulary: Vocabulary,
  attemptAt: (line: StoryTextLine, hint?: string) => TryParseLine,
): void => {
  let inDescription = true;
  let inSentences = true;
  const classified = lines.map((line, index) => {
    let statement = classifyLine(line.text, vocabulary, inDescription);
    if (statement.kind === 'change' && (inDescription || (inSentences && SENTENCE.test(line.text))))
      statement = classifyChange(line, lines[index - 1], statement, draft, vocabulary);
    inSentences &&= statement.kind === 'description' || SENTENCE.test(line.text);
    if (inSentences && statement.kind === 'unknown') {
      // The description continues after a sentence that was read as a setting.
      statement = { kind: 'description', rest: line.text };
    } else if (inSentences && statement.kind !== 'description') {
      draft.notices.push({
        line: line.number,
        sentence: `${excerpt(line.text)} is read as a setting. If it is part of the description, put it in quotes.`,
      });
    }
    const mayBeProse = inDescription && /^\p{Lu}/u.test(line.text);
    inDescription &&= statement.kind === 'description' && index < MAX_DESCRIPTION_LINES;
    return {
      ...line,
      ...statement,
      hint: mayBeProse ? ' If this line is part of the description, put it in quotes.' : '',
    };
  });
  const rank = ({ kind }: ClassifiedLine): number =>
    ['on', 'with', 'without'].includes(kind) ? 0 : 1;
  for (const line of classified.sort((a, b) => rank(a) - rank(b))) {
    if (rank(line) > 0) applyPhrases(draft);
    const attempt = attemptAt(line, line.hint);
    draft.line = line.number;
    // Challenge keywords count only from the goal on, so other stories can use them as ordinary words.
    const [, first = '', rest = ''] = /^(\w+):?\s(.*)/s.exec(line.text) ?? [];
    const isChallenge =
      draft.challenge !== undefined || (line.kind === 'unknown' && /^goal$/i.test(first));
    const keyword = isChallenge ? findName(first, challengeWords) : undefined;
    attempt(() =>
      keyword === undefined
        ? readLine(line, draft, vocabulary, attempt)
        : readChallengeLine(keyword, rest, draft, attempt, vocabulary),
    );
  }
  applyPhrases(draft);
};
