/* What surrounds typed text: fences, front matter, comments and titles. Lines keep their numbers. */

import { normalizeLineBreaks, normalizeSpaces } from './characters.ts';
import { isCommentLine } from './comments.ts';

const FENCE = /^\s*(?:`{3,}|~{3,})(?![`~])\s*(?!\s)([\w+-]*)(?![\w+-])[^`]*$/;
const SHELL = /^(?:sh|bash|zsh|shell|console|powershell)$/i;
const FRONT_MATTER = /^\s*(---|\+\+\+)[ \t]*\n((?:.*\n){1,60}?)(?:\1|\.\.\.)[ \t]*(?:\n|$)/;
/** Without one of these, the lines between two rules may be content, such as `P1: a b`. */
const METADATA =
  /^(?:(?:sub)?title|authors?|date|created|tags|layout|description|course|lang|draft|slug|marp|theme|aliases|categories|week|weight|sidebar_\w+)[ \t]*[:=]/im;

const blank = (text: string): string => text.replace(/[^\n]+/g, '');

/** Returns whether a line opens or closes a Markdown code block. */
export const isFence = (line: string): boolean => FENCE.test(line);

/** Blanks the front matter and the HTML comments at the start of a text. */
export const blankFrontMatter = (text: string): string => {
  const [block = '', , fields = ''] = FRONT_MATTER.exec(text) ?? [];
  const comment = /\s*<!--[\s\S]*?-->/y;
  let end = METADATA.test(fields) ? block.length : 0;
  for (comment.lastIndex = end; comment.test(text); ) end = comment.lastIndex;
  return blank(text.slice(0, end)) + text.slice(end);
};

/**
 * Keeps the fenced blocks of a Markdown text, except shell commands, and blanks the prose around them.
 * @param isContent recognises a line outside the fences that must be kept too
 */
export const unwrapFences = (text: string, isContent: (line: string) => boolean): string => {
  if (!/^[ \t]*(?:```|~~~)/m.test(text)) return text;
  const lines = text.split('\n');
  if (lines.filter(isFence).length < 2)
    return lines.map((line) => (isFence(line) ? '' : line)).join('\n');
  let language: string | null = null;
  return lines
    .map((line) => {
      const fence = FENCE.exec(line);
      if (fence !== null) language = language === null ? (fence[1] ?? '') : null;
      const isKept = language === null ? isContent(line) : !SHELL.test(language);
      return fence === null && isKept ? line : '';
    })
    .join('\n');
};

/** Blanks a fence around a whole Markdown document, whose own blocks must survive. */
const unwrapDocument = (text: string): string => {
  const lines = text.split('\n');
  const first = lines.findIndex((line) => line.trim() !== '');
  const last = lines.findLastIndex((line) => line.trim() !== '');
  const isWrapped =
    /^(?:`{3,}|~{3,}) ?(?:markdown|md|text)?$/i.test(lines[first]?.trim() ?? '') &&
    isFence(lines[last] ?? '');
  return lines
    .map((line, at) => (isWrapped && (at === first || at === last) ? '' : line))
    .join('\n');
};

/** A fence around the whole document, and the comment lines above its heading. */
const DOCUMENT_START =
  /^(\s*(?:`{3,}|~{3,}) ?(?:markdown|md|text)?(?=\r?\n))?((?:\s*(?:\/\/|%|;|--\s).*)*)/i;
const CODE_OR_COMMENT = /^ *(`{3,}|~{3,})[\s\S]*?^ *\1|`[^`\n]+`|(<!--[\s\S]*?-->)/gm;

/** Blanks what an author notes around a Markdown document's content: front matter and comments outside code. */
export const blankComments = (raw: string): string => {
  const text = blankFrontMatter(raw);
  const [start = '', fence = '', comments = ''] = DOCUMENT_START.exec(text) ?? [];
  const body = text
    .slice(start.length)
    .replace(CODE_OR_COMMENT, (match, _, comment?: string) => (comment ? blank(match) : match));
  return fence + blank(comments) + body;
};

/** A Markdown document whose heading names its kind, as in `# Chapter 3: Elections`. */
export interface TitledDocument {
  readonly title: string;
  /** The document, with its heading and everything above it blanked. */
  readonly body: string;
}

/**
 * Splits off a heading such as `# Lab: Title`, `# Lab 2 – Title` or `# Lab 2`, below any front matter
 * and comments. Returns null if the document does not start with one.
 */
export const splitHeading = (raw: string, kind: string): TitledDocument | null => {
  const lines = blankFrontMatter(unwrapDocument(normalizeLineBreaks(raw))).split('\n');
  const index = lines.findIndex((line) => line.trim() !== '' && !isCommentLine(line));
  const isUnderlined = /^={3,}\s*$/.test(lines[index + 1] ?? '');
  const heading = normalizeSpaces(lines[index] ?? '')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/ #+$/, '')
    .replace(/^(#* ?)\*\*(.*)\*\*$/, '$1$2');
  const [, numbered, title] =
    new RegExp(
      String.raw`^#{${isUnderlined ? 0 : 1},3} ?(?:(${kind} ?(?:\d+(?:\.\d+)*[a-z]?|[IVX]+)\b)(?: ?[:：.–—-])?|${kind}(?: ?[:：–—]| - )) ?(.*)$`,
      'i',
    ).exec(heading) ?? [];
  const name = title || numbered;
  if (name === undefined) return null;
  const end = index + (isUnderlined ? 1 : 0);
  return { title: name, body: lines.map((line, at) => (at <= end ? '' : line)).join('\n') };
};
