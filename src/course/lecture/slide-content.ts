import { type Token, walkTokens } from 'marked';
import { formatCount } from '../../kit/presentation/words.ts';
import type { BlockMistake } from '../../scenario/files/markdown-blocks.ts';
import { findDeepNesting } from '../../text/nesting.ts';
import { convertPastedText, type SlideLine } from './pasted-text.ts';
import { lexProse } from './slide-markdown.ts';

/** The value of a line such as `figure: states raft`, with the lines of a history that is drawn below it. Lines count from 1. */
interface Field {
  readonly line: number;
  readonly value: string;
}

/** The parts of a slide. A valid one has at most one figure and caption. */
export interface SlideContent {
  /** The Markdown, with blank lines in place of fields and comments. */
  readonly prose: string;
  /** For each line of the prose, the slide's line from which it comes. */
  readonly proseLines: readonly number[];
  readonly figures: readonly Field[];
  readonly captions: readonly Field[];
}

const FIELD = /^ *(figure|caption)\s*:\s*(.*)/i;
const HISTORY_HEADING = /^history[\s,:]*(?:(?:with\s+(?:the\s+)?)?answer[.:]?)?$/i;

const withoutComment = (text: string): string => text.replace(/^ *\/\/.*/, '');

/** Returns the index after the lines that draw a history, which end at a blank line or a field. */
const endOfDrawing = (texts: readonly string[], start: number): number => {
  const end = texts.findIndex((text, index) => index >= start && (text === '' || FIELD.test(text)));
  return end < 0 ? texts.length : end;
};

/** Separates a slide's figure, caption and comments from its prose. */
export const parseSlide = (markdown: string): SlideContent => {
  const figures: Field[] = [];
  const captions: Field[] = [];
  const texts = markdown.split('\n');
  let openFence: string | undefined;
  let fieldEnd = 0;
  const typed = texts.map((text, index): SlideLine => {
    const line = index + 1;
    if (index < fieldEnd) return { line, text: '' };
    if (openFence !== undefined) {
      if (text.trim().startsWith(openFence)) openFence = undefined;
      return { line, text, isCode: true };
    }
    openFence = /^ *(`{3,}|~{3,})[^`]*$/.exec(text)?.[1];
    const [, name, value = ''] = FIELD.exec(text) ?? [];
    if (name === undefined) return { line, text: withoutComment(text) };
    const isFigure = name.toLowerCase() === 'figure';
    fieldEnd = isFigure && HISTORY_HEADING.test(value) ? endOfDrawing(texts, line) : line;
    const below = texts.slice(line, fieldEnd).map(withoutComment);
    (isFigure ? figures : captions).push({ line, value: [value, ...below].join('\n') });
    return { line, text: '' };
  });
  const lines = convertPastedText(typed);
  return {
    prose: lines.map(({ text }) => text).join('\n'),
    proseLines: lines.map(({ line }) => line),
    figures,
    captions,
  };
};

const countCells = (row: string): number =>
  row
    .replace(/\\./g, 'x')
    .replace(/^\||\|$/g, '')
    .split('|').length;

const isRule = (row: string): boolean => /^(?=.*\|)(?=.*[-–—])[-–—|: ]+$/.test(row);
const isRow = (row: string): boolean => /^\|.*\|$/.test(row);

/** Markdown silently drops extra cells, and shows a table with a wrong second row as a paragraph. */
const findBadRow = ({
  raw,
  type,
}: Token): { readonly row: string; readonly message: string } | undefined => {
  const rows = raw
    .trim()
    .split('\n')
    .map((row) => row.trim());
  if (type === 'table') {
    const width = countCells(rows[0] ?? '');
    const row = rows.find((each) => countCells(each) !== width);
    if (row === undefined) return undefined;
    return {
      row,
      message: `This row has ${formatCount(countCells(row), 'cell')}, but the table’s header has ${width}. Separate cells with "|", write "\\|" for a bar inside one, and end the table with a blank line.`,
    };
  }
  if (type !== 'paragraph' && type !== 'text') return undefined;
  const row = rows.find(
    (each, index) => isRule(each) || (isRow(each) && isRow(rows[index - 1] ?? '')),
  );
  if (row === undefined) return undefined;
  return {
    row,
    message:
      'A table needs a row such as "| --- | --- |" directly below its header, with one "---" for each column.',
  };
};

const findTableMistake = (prose: string): BlockMistake | undefined => {
  const mistakes: BlockMistake[] = [];
  let start = 1;
  for (const block of lexProse(prose)) {
    const lines = block.raw.split('\n');
    walkTokens([block], (token) => {
      const bad = findBadRow(token);
      if (bad === undefined) return;
      const offset = lines.findIndex((line) => line.replace(/^[ >]+/, '') === bad.row);
      mistakes.push({ line: start + Math.max(0, offset), message: bad.message });
    });
    start += lines.length - 1;
  }
  return mistakes[0];
};

/** Finds something in a slide that would be lost, or not shown as its author meant. */
export const findSlideMistake = ({
  captions,
  figures,
  prose,
  proseLines,
}: SlideContent): BlockMistake | undefined => {
  if (figures[1])
    return {
      line: figures[1].line,
      message: 'A slide can have one figure. Move this one to another slide.',
    };
  const caption = captions[figures.length];
  if (caption)
    return {
      line: caption.line,
      message: 'This caption has no figure of its own. Remove "caption:" to show it as text.',
    };
  const mistake = findDeepNesting(prose) ?? findTableMistake(prose);
  return mistake && { ...mistake, line: proseLines[mistake.line - 1] ?? mistake.line };
};
