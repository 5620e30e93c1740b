import {
  normalizeLineBreaks,
  normalizePunctuation,
  normalizeSpaces,
} from '../../text/characters.ts';
import { blankFrontMatter, isFence, unwrapFences } from '../../text/document.ts';

const CODE = /^\s*(?:(?:import|export|const|function|interface|type) .*[{=;'"]|\/\*)/;

/** Removes the Markdown around a student's code: fences, prose and a title. Lines keep their numbers. */
export const unwrapCode = (typed: string): string => {
  const lines = blankFrontMatter(normalizeLineBreaks(typed)).split('\n');
  const [fence, code] = [lines.findIndex(isFence), lines.findIndex((line) => CODE.test(line))];
  // A fence below the first line of code is part of a comment or string.
  if (fence >= 0 && (code < 0 || fence < code)) {
    const start = lines.map((line, index) => (index < fence ? '' : line)).join('\n');
    return unwrapFences(start, (line) => CODE.test(line));
  }
  const isTitle = (line: string, index: number): boolean => index < code && /^#+ /.test(line);
  return lines.map((line, index) => (isTitle(line, index) ? '' : line)).join('\n');
};

/** Undoes a word processor's changes to code, such as smart quotes. */
export const undoTypography = (code: string): string => normalizePunctuation(normalizeSpaces(code));
