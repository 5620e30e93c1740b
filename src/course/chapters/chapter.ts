import { Lexer, type Token } from 'marked';
import { formatInteger } from '../../kit/presentation/words.ts';
import { detectFileKind } from '../../scenario/files/file-kind.ts';
import { blockName, findBlockMistake } from '../../scenario/files/markdown-blocks.ts';
import { unknownName } from '../../story/names.ts';
import { excerpt, normalizeLineBreaks } from '../../text/characters.ts';
import { blankFrontMatter, splitHeading } from '../../text/document.ts';
import { findDeepNesting } from '../../text/nesting.ts';
import { slugOf } from '../../text/slug.ts';
import { collapseSpaces } from '../../text/spaces.ts';
import { CourseError, courseLimits } from '../course.ts';
import { widgetNames } from '../lessons/widget-names.ts';
import { type FigureControls, NO_CONTROLS, parseControls } from './controls.ts';
import { findLostOption, parseQuestion, type QuestionPart } from './question.ts';

/** A run that the reader steps through. */
export interface FigurePart {
  readonly kind: 'figure';
  readonly source:
    | { readonly kind: 'link'; readonly link: string }
    | { readonly kind: 'rule'; readonly rule: string }
    | { readonly kind: 'story'; readonly text: string };
  /** The revision of the engine for a run that states none, if it is not the current one. */
  readonly engineRevision?: number;
  /** The first and last stop, from 1. */
  readonly stops: readonly [first: number, last: number];
  readonly shows: 'stage' | 'diagram' | 'both';
  readonly isTall: boolean;
  /** The tab of the diagram that is open at first; empty for the protocol's default. */
  readonly tab: string;
  /** The steps to print, counted from the figure's first; empty for the last only. */
  readonly printed: readonly number[];
  readonly caption: string;
  readonly whatIf: FigureControls;
  /** Values that the text quotes from this run, each with the query that computes it. */
  readonly facts: readonly { readonly query: string; readonly value: string }[];
}

/** Some blocks of a protocol's pseudocode, or all of them. */
export interface AlgorithmPart {
  readonly kind: 'algorithm';
  readonly protocol: string;
  /** IDs of the blocks, or of lines in them. */
  readonly lines: readonly string[];
  readonly parameters: Readonly<Record<string, string>>;
}

/** One piece of a chapter. `line` is where it starts in the file. */
export type ChapterPart = { readonly line: number } & (
  | { readonly kind: 'text'; readonly token: Token }
  | { readonly kind: 'section'; readonly title: string; readonly anchor: string }
  | FigurePart
  | AlgorithmPart
  | QuestionPart
  | { readonly kind: 'explain'; readonly question: string; readonly answer: string }
  | { readonly kind: 'widget'; readonly name: string }
);

/** A text to learn from, with live figures. */
export interface Chapter {
  readonly title: string;
  /** Its first paragraph. */
  readonly summary: string;
  readonly parts: readonly ChapterPart[];
}

type Origin = 'file' | 'link';

const BLOCKS = ['figure', 'story', 'question', 'algorithm', 'explain', 'widget'];
const FACT = /^\s*(?:\/\/\s*)?fact:\s*(.+?) is (.+)$/i;

/** Returns whether a text is a chapter, even with errors. A story or history may be headed "Chapter 3" too. */
export const isChapterText = (text: string): boolean =>
  /^\s*# ?chapter ?:/i.test(text) ||
  detectFileKind(text) === 'chapter' ||
  (/^(?:```|~~~)story/m.test(text) && splitHeading(text, 'chapter') !== null);

/** A link's reader cannot correct a control, so there the figure is shown without any. */
const readControls = (rows: readonly string[], line: number, origin: Origin) => {
  try {
    return parseControls(rows, line + 1);
  } catch (error) {
    if (origin === 'file' || !(error instanceof CourseError)) throw error;
    return { whatIf: NO_CONTROLS, isControl: [] };
  }
};

const parseFigure = (
  name: string,
  words: readonly string[],
  body: string,
  { isControl, whatIf }: ReturnType<typeof parseControls>,
): FigurePart => {
  const rest = [...words];
  const isRule = name === 'figure' && rest[0] === 'without' && rest.shift() !== undefined;
  const target = name === 'figure' ? rest.shift() : '';
  if (target === undefined) throw new CourseError('Name a story, as in "figure raft/figure-8".');
  const options =
    /^(?:stops? (\d+)(?: ?(?:[-–—]|to) ?(\d+))?)?,? ?(tall )?(stage|diagram|both)?,? ?(?:["“](.+)["”])?,? ?(?:print((?:,? \d+)+))?$/i.exec(
      rest.join(' '),
    );
  if (options === null)
    throw new CourseError(
      `Cannot read ${excerpt(rest.join(' '))}. After the story, write only "stops 2-5", then "stage", "diagram" or "both", then a tab in quotes, then "print 1 3".`,
    );
  const [, first, last = first, tall, shows = 'both', tab = '', printed = ''] = options;
  // A comment in a control's place keeps the story's line numbers.
  const blank = name === 'story' ? '//' : '';
  const rows = body.split('\n').map((row, index) => (isControl[index] ? blank : row));
  const named = isRule
    ? ({ kind: 'rule', rule: target } as const)
    : ({ kind: 'link', link: target } as const);
  return {
    kind: 'figure',
    source: name === 'story' ? { kind: 'story', text: rows.join('\n') } : named,
    stops: [Number(first ?? 1), Number(last ?? Number.POSITIVE_INFINITY)],
    shows: shows.toLowerCase() as FigurePart['shows'],
    isTall: tall !== undefined,
    tab,
    printed: printed.match(/\d+/g)?.map(Number) ?? [],
    whatIf,
    caption:
      name === 'story' ? '' : collapseSpaces(rows.filter((row) => !FACT.test(row)).join(' ')),
    facts: rows.flatMap((row) => {
      const [, query, value] = FACT.exec(row.trimEnd()) ?? [];
      return query && value ? [{ query, value }] : [];
    }),
  };
};

const parsePart = (token: Token, line: number, origin: Origin): ChapterPart => {
  if (token.type === 'heading' && token.depth <= 2) {
    const anchor = slugOf(token.text);
    return { kind: 'section', title: token.text, anchor, line };
  }
  const [info = '', ...words] =
    token.type === 'code' ? collapseSpaces(token.lang ?? '').split(' ') : [];
  const body: string = token.type === 'code' ? token.text : '';
  const name = blockName(info);
  // A question may start on the block's first line.
  const text = `${words.join(' ')}\n${body}`;
  switch (name) {
    case 'figure':
    case 'story':
      return {
        ...parseFigure(name, words, body, readControls(body.split('\n'), line, origin)),
        line,
      };
    case 'question':
      return { ...parseQuestion(text), line };
    case 'algorithm': {
      const [protocol, ...rest] = [...words, ...body.split(/\s+/)].filter(Boolean);
      if (protocol === undefined) throw new CourseError('Name a protocol, as in "algorithm raft".');
      const parameters = Object.fromEntries(
        rest.filter((word) => word.includes('=')).map((word) => word.split('=')),
      );
      return {
        kind: 'algorithm',
        protocol,
        parameters,
        lines: rest.filter((word) => !word.includes('=')),
        line,
      };
    }
    case 'explain': {
      const [question = '', ...paragraphs] = text
        .split(/^[^\S\n]*(?:[-*_]{3,}|[–—][-–—]*)[^\S\n]*$/m)
        .map(collapseSpaces);
      const answer = paragraphs.join(' ').trim();
      if (answer === '')
        throw new CourseError(
          `${excerpt(question)} has no answer. Write the question, a line "---", and then the model answer.`,
        );
      return { kind: 'explain', question, answer, line };
    }
    case 'widget': {
      const [widget = ''] = words;
      if (!widgetNames.some((known) => known === widget))
        throw new CourseError(unknownName('widget', widget, widgetNames));
      return { kind: 'widget', name: widget, line };
    }
    default:
      return { kind: 'text', token, line };
  }
};

/** Throws for a block that would be shown as something other than its author meant. */
const checkBlock = (token: Token, line: number): void => {
  if (token.type !== 'code') return;
  const name = blockName(token.lang ?? '');
  const lost = name === 'question' ? findLostOption(token.text) : null;
  if (lost !== null) throw new CourseError(`Line ${line + 1 + lost.offset}: ${lost.message}`);
  const extra = collapseSpaces(`${token.lang} ${token.text}`).split(' ').slice(2).join(' ');
  if (name === 'widget' && extra !== '')
    throw new CourseError(
      `Line ${line}: A widget has only its name, as in "widget quorum-sliders". Move ${excerpt(extra)} out of the block.`,
    );
  if (/^(?:quiz|mcq|choice|exercise)$/.test(name) && /\[x\]/i.test(token.text))
    throw new CourseError(`Line ${line}: Unknown block ${excerpt(name)}. Did you mean "question"?`);
};

const missingHeading = (source: string): CourseError => {
  const lines = blankFrontMatter(normalizeLineBreaks(source)).split('\n');
  const index = Math.max(
    0,
    lines.findIndex((line) => line.trim() !== ''),
  );
  return new CourseError(
    `Line ${index + 1}: A chapter starts with "# Chapter: Title", not ${excerpt(lines[index]?.trim() ?? '')}.`,
  );
};

/**
 * Parses a chapter, without loading its figures. Throws a `CourseError` that names the line.
 * @param origin a link's reader cannot correct it, so its blocks are shown as far as they can be read
 */
export const parseChapter = (source: string, origin: Origin = 'file'): Chapter => {
  if (source.length > courseLimits.characters)
    throw new CourseError(
      `A chapter can have ${formatInteger(courseLimits.characters)} characters, and this one has ${formatInteger(source.length)}. Split it into several.`,
    );
  const titled = splitHeading(source, 'chapter');
  if (titled === null) throw missingHeading(source);
  const { body, title } = titled;
  const mistake =
    findDeepNesting(body) ?? (origin === 'file' ? findBlockMistake(body, BLOCKS) : null);
  if (mistake !== null) throw new CourseError(`Line ${mistake.line}: ${mistake.message}`);
  const parts: ChapterPart[] = [];
  let line = 1;
  for (const token of Lexer.lex(body)) {
    if (origin === 'file') checkBlock(token, line);
    const isComment = token.type === 'html' && /^<!--(?:(?!-->).)*-->$/s.test(token.raw.trim());
    try {
      if (token.type !== 'space' && !isComment) parts.push(parsePart(token, line, origin));
    } catch (error) {
      throw error instanceof CourseError && !/^Line \d/.test(error.message)
        ? new CourseError(`Line ${line}: ${error.message}`)
        : error;
    }
    line += token.raw.split('\n').length - 1;
  }
  const [first] = parts;
  return {
    title,
    summary: first?.kind === 'text' ? collapseSpaces(first.token.raw.replace(/[*_`]/g, '')) : '',
    parts,
  };
};

/** Returns a question's model answer, or its correct option with the reason. */
export const answerOf = (part: Extract<ChapterPart, { question: string }>): string => {
  if (part.kind === 'explain') return part.answer;
  const correct = part.options.find(({ isCorrect }) => isCorrect);
  return `${correct?.text.replace(/\.$/, '')}. ${correct?.feedback}`;
};

/** Returns the part that `?section=ANCHOR&part=N` names: the Nth after that section's heading. */
export const findLinkedPart = ({ parts }: Chapter, hash: string): ChapterPart | undefined => {
  const values = new URLSearchParams(hash.split('?')[1]);
  const start = parts.findIndex(
    (part) => part.kind === 'section' && part.anchor === values.get('section'),
  );
  const offset = Number(values.get('part'));
  return start >= 0 && offset > 0 ? parts[start + offset] : undefined;
};
