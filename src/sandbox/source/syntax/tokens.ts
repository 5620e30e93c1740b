import { tokenizer } from 'acorn';

/** A token of the source. Lines count from 1. */
export interface SourceToken {
  readonly text: string;
  /** The bracket that it is, if it is one. The `${` of a template counts as `{`. */
  readonly bracket: string | null;
  readonly start: number;
  readonly end: number;
  readonly line: number;
  /** The indentation of its line, and whether it is the first token there. */
  readonly indent: number;
  readonly startsLine: boolean;
}

/** A syntax error and its offset in the source. */
export interface SyntaxProblem {
  readonly message: string;
  readonly offset: number;
}

/** Reads the offset and message of an error of Acorn or Sucrase. */
export const problemOf = (error: unknown): SyntaxProblem => {
  const { message, pos = 0 } = error as Error & { pos?: number };
  return { message: message.replace(/\.? \(\d+:\d+\)$/, ''), offset: pos };
};

/** Returns the indentation of a line in steps of two spaces, so that one stray space does not count. */
export const indentOf = (line: string): number =>
  Math.floor(line.replaceAll('\t', '  ').search(/\S|$/) / 2);

/** Splits source into tokens, up to the first text that is none. */
export const tokenize = (
  source: string,
): { readonly tokens: readonly SourceToken[]; readonly problem: SyntaxProblem | null } => {
  const tokens: SourceToken[] = [];
  const indents = source.split('\n').map(indentOf);
  let previousLine = 0;
  try {
    for (const { end, loc, start, type } of tokenizer(source, {
      ecmaVersion: 2023,
      locations: true,
    })) {
      const line = loc?.start.line ?? 1;
      tokens.push({
        // The text of a template must not be taken for punctuation.
        text: type.label === 'template' ? 'text' : source.slice(start, end),
        bracket: /^\$?([()[\]{}])$/.exec(type.label)?.[1] ?? null,
        start,
        end,
        line,
        indent: indents[line - 1] ?? 0,
        startsLine: line > previousLine,
      });
      previousLine = loc?.end.line ?? line;
    }
  } catch (error) {
    return { tokens, problem: problemOf(error) };
  }
  return { tokens, problem: null };
};
