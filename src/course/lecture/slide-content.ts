import { Lexer, type Token, walkTokens } from 'marked';
import { formatCount } from '../../kit/presentation/words.ts';
import type { BlockMistake } from '../../scenario/files/markdown-blocks.ts';
import { findDeepNesting } from '../../text/nesting.ts';

/** The value of a line such as `figure: states raft`. Lines count from 1. */
interface Field {
  readonly line: number;
  readonly value: string;
}

/** The parts of a slide. A valid one has at most one figure and caption. */
export interface SlideContent {
  /** The Markdown, with blank lines in place of fields and comments. */
  readonly prose: string;
  readonly figures: readonly Field[];
  readonly captions: readonly Field[];
}

/** Separates a slide's figure, caption and comments from its prose. */
export const parseSlide = (markdown: string): SlideContent => {
  const figures: Field[] = [];
  const captions: Field[] = [];
  let openFence: string | undefined;
  const lines = markdown.split('\n').map((text, index) => {
    if (openFence !== undefined) {
      if (text.trim().startsWith(openFence)) openFence = undefined;
      return text;
    }
    openFence = /^ *(`{3,}|~{3,})[^`]*$/.exec(text)?.[1];
    const [, name, value = ''] = /^ *(figure|caption) *: *(.*)/i.exec(text) ?? [];
    if (name === undefined) return text.replace(/^ *\/\/.*/, '').replace(/^( *)[•◦–—] /, '$1- ');
    (name.toLowerCase() === 'figure' ? figures : captions).push({ line: index + 1, value });
    return '';
  });
  return { prose: lines.join('\n'), figures, captions };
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
  for (const block of Lexer.lex(prose)) {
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
  return findDeepNesting(prose) ?? findTableMistake(prose);
};
