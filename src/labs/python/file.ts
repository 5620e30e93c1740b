import { normalizeLineBreaks } from '../../text/characters.ts';
import { isFence, unwrapFences } from '../../text/document.ts';
import { languageOf, withoutRuntime } from './source.ts';

const isCode = (line: string): boolean => languageOf(line) === 'python';

/** Returns a student's Python without an embedded runtime, and without Markdown around it. Lines keep their numbers. */
export const userCode = (typed: string): string => {
  const lines = normalizeLineBreaks(typed)
    .replace(/^\ufeff/, '')
    .split('\n');
  const fence = lines.findIndex(isFence);
  // A fence below the first line of code is part of a string.
  if (fence < 0 || fence > lines.findIndex(isCode)) return withoutRuntime(lines.join('\n'));
  const fenced = lines.map((line, index) => (index < fence ? '' : line)).join('\n');
  return withoutRuntime(unwrapFences(fenced, isCode));
};

/** Returns a file that `--command` can run. An older draft or a lecturer's starter may lack the import of the runtime. */
export const withRuntime = (own: string): string =>
  /^(?:from|import) quorate\b/m.test(own)
    ? own
    : own.replace(/^(?:(?:.*\n)*from __future__ .*\n|#!.*\n)?/, '$&from quorate import *\n');
