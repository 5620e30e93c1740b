import { memoize } from 'es-toolkit/function';
import type { LibraryScenario, RuleScenario } from '../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import type { StoryWords } from '../sim/protocol/story-words.ts';
import { InvariantError } from '../sim/scenario/errors.ts';
import { type Expectation, MAX_RUN_MICROS } from '../sim/scenario/scenario.ts';
import { normalizeLineBreaks } from '../text/characters.ts';
import { isCommentLine } from '../text/comments.ts';
import { impliedClients } from './client-settings.ts';
import { expectationsOf } from './expectation-text.ts';
import { idIn, isFullHeading, readHeading, type StoryHeading } from './heading.ts';
import type { EmptyPart } from './settings.ts';
import {
  libraryScenarios,
  ruleScenarios,
  type Story,
  type StoryNotice,
  type StoryProblem,
} from './story.ts';
import {
  emptyDraft,
  readLines,
  type StoryParserState,
  type StoryTextLine,
  type TryParseLine,
} from './story-line.ts';
import { MissingLineError, StoryLimitError, StorySyntaxError } from './tokens.ts';
import { type Vocabulary, vocabularyOf } from './vocabulary.ts';

/** The stories in a text, or all its errors sorted by line. */
export type ParsedStories =
  | {
      readonly kind: 'stories';
      readonly stories: readonly Story[];
      /** The source lines of each story's parts, in story order. */
      readonly lines: readonly StoryLines[];
      readonly scenarios: readonly LibraryScenario[];
      readonly ruleScenarios: readonly RuleScenario[];
    }
  | { readonly kind: 'problems'; readonly problems: readonly StoryProblem[] };

/** A story with its line numbers, or all errors in its text. */
export type ParsedStory =
  | { readonly kind: 'story'; readonly story: Story; readonly lines: StoryLines }
  | { readonly kind: 'problems'; readonly problems: readonly StoryProblem[] };

/** The line number, from 1, of each part of a story. Settings are keyed like `parameters batchSize`. */
export interface StoryLines {
  readonly heading: number;
  readonly script: readonly number[];
  readonly captions: readonly number[];
  readonly settings: Readonly<Record<string, number>>;
}

/** Returns the line that sets a path of the scenario, such as `['script', 3, 'node']`. */
export const lineOf = (lines: StoryLines, path: readonly (string | number)[]): number => {
  const [key, place] = path;
  if ((key === 'script' || key === 'captions') && typeof place === 'number') {
    return lines.settings[`${key} ${place} ${path[3]}`] ?? lines[key][place] ?? lines.heading;
  }
  return (
    lines.settings[path.slice(0, 3).join(' ')] ??
    lines.settings[`${key} ${place}`] ??
    lines.settings[`${key}`] ??
    lines.heading
  );
};

/** Parsing stops after this many errors. */
const MAX_PROBLEMS = 100;

const MISSING_HEADING = 'A story starts with a heading such as "# My story (ends 2 s)".';

const linesOf = (text: string): readonly StoryTextLine[] =>
  normalizeLineBreaks(text)
    .split('\n')
    .map((line, place) => ({ number: place + 1, text: line.replace(/^[\s\u200b]+/, '').trimEnd() }))
    .filter((line) => line.text !== '' && !isCommentLine(line.text));

const isHeading = ({ text }: StoryTextLine): boolean => text.startsWith('#');

/** Removes the `#` lines that are comments and not headings. */
const withoutHashComments = (lines: readonly StoryTextLine[]): readonly StoryTextLine[] => {
  const marked = lines.filter(isHeading);
  const full = marked.filter(({ text }) => isFullHeading(text));
  const headings = new Set(full.length > 0 ? full : marked.slice(0, 1));
  // A further "on" line means a further story, whose heading lacks its end time.
  const storyCount = lines.filter(({ text }) => /^on\s+\S+$/i.test(text)).length;
  return storyCount > headings.size
    ? lines
    : lines.filter((line) => !isHeading(line) || headings.has(line));
};

const expectationsIn = (
  { items, rule }: StoryParserState,
  vocabulary: Vocabulary,
): readonly Expectation[] => {
  const all = expectationsOf(items, vocabulary, rule?.isOff === true ? rule.breaks : null);
  return rule === null || all.some(({ verdict }) => verdict === rule.breaks)
    ? all
    : [...all, { verdict: rule.breaks, holds: !rule.isOff }];
};

const storyOf = (heading: StoryHeading, draft: StoryParserState, vocabulary: Vocabulary): Story => {
  const { id, title } = heading;
  const opensAtMicros = draft.opensAtMicros ?? heading.opensAtMicros;
  const endsAtMicros = draft.endsAtMicros ?? heading.endsAtMicros ?? MAX_RUN_MICROS;
  const { seed = 1, nodes = 5, clients: declared = [], ...settings } = draft.settings;
  const clients = draft.hasClientCount
    ? declared
    : [...declared, ...impliedClients({ ...settings, ...draft }).slice(declared.length)];
  const protocol = draft.protocol ?? vocabulary.protocol ?? '';
  const { rulesOff, captions, emptyParts } = draft;
  const expectations = expectationsIn(draft, vocabulary);
  const has = (part: EmptyPart, list: readonly unknown[]): boolean =>
    list.length > 0 || emptyParts.has(part);
  return {
    id,
    summary: draft.summary.join(' '),
    opensAtMicros: opensAtMicros ?? undefined,
    scenario: {
      protocol,
      ...(title === null ? {} : { title }),
      seed,
      nodes,
      clients,
      ...settings,
      ...(has('rulesOff', rulesOff) ? { rulesOff } : {}),
      script: draft.script,
      untilMicros: endsAtMicros,
      ...(has('captions', captions) ? { captions } : {}),
      ...(draft.afterwards === null ? {} : { afterwards: draft.afterwards }),
      ...(has('expectations', expectations) ? { expectations } : {}),
      ...(draft.expectedValues.length > 0 && { expectedValues: draft.expectedValues }),
      ...(draft.challenge && { challenge: draft.challenge }),
    },
    rule: draft.rule,
  };
};

interface ParsedParagraph {
  /** The ID of the real system that the `on` line names. */
  readonly system: string | undefined;
  readonly story: Story;
  readonly lines: StoryLines;
  /** The lines that are valid but may not mean what their author intended. */
  readonly notices: readonly StoryNotice[];
}

/** Parses one story and appends its errors to `problems`. Lines with errors are left out of the result. */
const parseParagraph = (
  lines: readonly StoryTextLine[],
  vocabulary: Vocabulary,
  problems: StoryProblem[],
): ParsedParagraph | null => {
  const attemptAt =
    ({ number }: StoryTextLine, hint = ''): TryParseLine =>
    (read) => {
      if (problems.length >= MAX_PROBLEMS) return;
      try {
        read();
      } catch (error) {
        if (!(error instanceof StorySyntaxError)) throw error;
        if (
          error instanceof MissingLineError &&
          problems.some(({ line }) => line >= error.sinceLine)
        )
          return;
        const isRepeated = ({ sentence }: StoryProblem): boolean =>
          sentence.startsWith(error.message);
        if (error instanceof StoryLimitError && problems.some(isRepeated)) return;
        problems.push({ line: number, sentence: error.message + hint });
      }
    };
  const [first, ...rest] = lines;
  if (first === undefined) return null;
  const draft = emptyDraft(first.number, vocabulary);
  readLines(rest, draft, vocabulary, attemptAt);
  for (const check of draft.checks) check();
  let heading: StoryHeading = { id: null, title: null, opensAtMicros: null, endsAtMicros: null };
  attemptAt(first)(() => {
    heading = readHeading(first.text.replace(/^#+/, ''));
    if ((draft.endsAtMicros ?? heading.endsAtMicros) === null) {
      throw new StorySyntaxError(
        'The heading does not say when the run ends. Add "(ends 2 s)" after the title.',
      );
    }
    if (draft.rule !== null && heading.title === null) {
      throw new StorySyntaxError('A story that uses "violates" needs a title in its heading.');
    }
  });
  if ((draft.protocol ?? vocabulary.protocol) === null) {
    problems.push({
      line: first.number,
      sentence: 'The story does not name its protocol. Add a line such as "on raft".',
    });
  }
  return {
    story: storyOf(heading, draft, vocabulary),
    lines: { heading: first.number, ...draft.lines },
    notices: draft.notices,
    system: draft.system,
  };
};

/**
 * Splits a text into stories at its headings. Reports text before the first heading and
 * duplicate IDs.
 */
const paragraphsOf = (
  text: string,
  problems: StoryProblem[],
): readonly (readonly StoryTextLine[])[] => {
  const paragraphs: StoryTextLine[][] = [];
  const ids = new Set<string>();
  for (const line of withoutHashComments(linesOf(text))) {
    if (isHeading(line)) {
      const id = idIn(line.text);
      if (id !== null && ids.has(id)) {
        problems.push({
          line: line.number,
          sentence: `There are two stories called ${id}; rename one of them.`,
        });
      }
      if (id !== null) ids.add(id);
      paragraphs.push([line]);
    } else if (paragraphs.length > 0) paragraphs.at(-1)?.push(line);
    else if (problems.length === 0) {
      problems.push({
        line: line.number,
        sentence: MISSING_HEADING,
      });
    }
  }
  return paragraphs;
};

/**
 * Reads the stories of a text, each a paragraph that begins with a heading (see docs/story-reference.md).
 * Never throws: all errors are returned, each with its line.
 */
export const parseStories = (text: string, vocabulary: Vocabulary): ParsedStories => {
  const problems: StoryProblem[] = [];
  const paragraphs = paragraphsOf(text, problems);
  const stories: Story[] = [];
  const places: StoryLines[] = [];
  for (const paragraph of paragraphs) {
    const parsed = parseParagraph(paragraph, vocabulary, problems);
    if (parsed === null) continue;
    const { story, lines: place } = parsed;
    stories.push(story);
    places.push(place);
  }
  return problems.length > 0
    ? { kind: 'problems', problems: problems.toSorted((one, other) => one.line - other.line) }
    : {
        kind: 'stories',
        stories,
        lines: places,
        scenarios: libraryScenarios(stories),
        ruleScenarios: ruleScenarios(stories),
      };
};

/** Parses a text with one story as far as possible, so that the valid lines can be checked further. */
export const parsePartialStory = (
  text: string,
  vocabulary: Vocabulary,
): {
  readonly parsed: ParsedParagraph | null;
  readonly problems: readonly StoryProblem[];
} => {
  const problems: StoryProblem[] = [];
  const [first = [], ...others] = paragraphsOf(text, problems);
  const parsed = parseParagraph(first, vocabulary, problems);
  if (parsed === null && problems.length === 0)
    problems.push({ line: 1, sentence: MISSING_HEADING });
  const line = others[0]?.[0]?.number;
  if (line !== undefined) {
    problems.push({
      line,
      sentence: `The text contains ${others.length + 1} stories. Keep one story per file, and start comments with //.`,
    });
  }
  return { parsed, problems: problems.sort((a, b) => a.line - b.line) };
};

/** Parses a text that contains one story. Never throws. */
export const parseStory = (text: string, vocabulary: Vocabulary): ParsedStory => {
  const { parsed, problems } = parsePartialStory(text, vocabulary);
  return parsed === null || problems.length > 0
    ? { kind: 'problems', problems }
    : { kind: 'story', story: parsed.story, lines: parsed.lines };
};

const toError = (problems: readonly StoryProblem[]): InvariantError =>
  new InvariantError(problems.map(({ line, sentence }) => `Line ${line}: ${sentence}`).join('\n'));

/** Creates a library entry that is parsed on first use. */
const lazyEntry = (id: string, read: () => Story): LibraryScenario => {
  const entry = memoize(() => libraryScenarios([read()])[0] as LibraryScenario); // A story with an ID has a title.
  return {
    id,
    get summary() {
      return entry().summary;
    },
    get opensAtMicros() {
      return entry().opensAtMicros;
    },
    get scenario() {
      return entry().scenario;
    },
  };
};

/**
 * Defines a protocol's story library. Each story is parsed on first use, which throws an
 * `InvariantError` listing its errors if it is invalid. The given rules and monitors can be named without
 * their protocol prefix.
 */
export const defineStories = (
  text: string,
  protocol: Pick<Protocol, 'id' | 'monitors' | 'parameters'> &
    Partial<Pick<Protocol, 'operations' | 'rules'>> & { readonly storyWords: StoryWords },
  defaultNodes?: number,
): Required<Pick<Protocol, 'scenarios' | 'ruleScenarios' | 'storyWords'>> => {
  const problems: StoryProblem[] = [];
  const vocabulary = memoize(() => ({
    ...vocabularyOf(protocol),
    ...(defaultNodes && { defaultNodes }),
  }));
  const stories = paragraphsOf(text, problems).map((paragraph) => ({
    id: idIn(paragraph[0]?.text ?? ''),
    read: memoize(() => {
      const found: StoryProblem[] = [];
      const parsed = parseParagraph(paragraph, vocabulary(), found);
      if (parsed === null || found.length > 0) throw toError(found);
      const { id, scenario } = parsed.story;
      return id === null ? parsed.story : { ...parsed.story, scenario: { ...scenario, story: id } };
    }),
  }));
  if (problems.length > 0) throw toError(problems);
  return {
    scenarios: stories.flatMap(({ id, read }) => (id === null ? [] : [lazyEntry(id, read)])),
    ruleScenarios: () => ruleScenarios(stories.map(({ read }) => read())),
    storyWords: protocol.storyWords,
  };
};
