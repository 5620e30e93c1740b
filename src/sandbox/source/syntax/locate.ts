import { findBracketProblem } from './brackets.ts';
import { parseScript, stripTypes } from './parse.ts';
import { problemOf, type SourceToken, type SyntaxProblem, tokenize } from './tokens.ts';

/**
 * Records how far a parser reads. After an error inside a generic call or an arrow function, Sucrase
 * backtracks and reports the start of that construct, but the mistake is where it got furthest.
 */
class WatchedSource extends String {
  furthest = 0;

  override charCodeAt(index: number): number {
    if (index > this.furthest && index < this.length) this.furthest = index;
    return super.charCodeAt(index);
  }
}

const lineAt = (source: string, offset: number): number =>
  source.slice(0, offset).split('\n').length;

const SHOWN_CHARACTERS = 30;

const unexpected = (source: string, token: SourceToken | undefined): SyntaxProblem =>
  token === undefined
    ? { message: 'The code ends too early', offset: source.trimEnd().length }
    : { message: `Unexpected "${token.text.slice(0, SHOWN_CHARACTERS)}"`, offset: token.start };

/** Returns the first place at which the source cannot continue as it does, or null if it parses. */
const firstProblem = (source: string, tokens: readonly SourceToken[]): SyntaxProblem | null => {
  const watched = new WatchedSource(source);
  try {
    stripTypes(watched as unknown as string);
  } catch (error) {
    const reported = problemOf(error);
    const index = tokens.findLastIndex(({ start }) => start < watched.furthest);
    const token = tokens[index];
    if (reported.offset >= source.trimEnd().length) return unexpected(source, undefined);
    return token === undefined || reported.offset >= token.start
      ? reported
      : unexpected(source, token);
  }
  const script = stripTypes(source);
  try {
    parseScript(script);
    return null;
  } catch (error) {
    // Removing the types moves columns, so only the line and whether it starts there carry over.
    const { message, offset } = problemOf(error);
    const line = lineAt(script, offset);
    const startsLine = /\n\s*$/.test(script.slice(0, offset).slice(-200));
    const onLine = tokens.filter((token) => token.line === line);
    const token = startsLine ? onLine[0] : onLine.at(-1);
    return { message, offset: token?.start ?? source.trimEnd().length };
  }
};

const parses = (source: string): boolean => {
  try {
    parseScript(stripTypes(source));
    return true;
  } catch {
    return false;
  }
};

/** Moves a problem at the start of a line to the line before, if that one is unfinished. */
const blameUnfinishedLine = (
  source: string,
  tokens: readonly SourceToken[],
  problem: SyntaxProblem,
): SyntaxProblem | null => {
  const index = tokens.findIndex(({ start }) => start === problem.offset);
  const previous = tokens[index - 1];
  if (previous === undefined || !tokens[index]?.startsLine) return null;
  const { end, text } = previous;
  if (/^(?:[-+*/%&|^<=!?.:]+|=>)$/.test(text) && !/^(?:\+\+|--|!)$/.test(text))
    return { message: `Something is missing after "${text}"`, offset: end };
  const helps = (insertion: string): boolean => {
    const repaired = source.slice(0, end) + insertion + source.slice(end);
    const next = firstProblem(repaired, tokenize(repaired).tokens);
    return next === null || lineAt(repaired, next.offset) > lineAt(source, problem.offset);
  };
  const missing = [',', '='].find(helps);
  return missing
    ? { message: `"${missing}" is missing at the end of the line`, offset: end }
    : null;
};

/** Sucrase takes any token after a dot for a name, even a bracket. */
const findDanglingDot = (tokens: readonly SourceToken[]): SyntaxProblem | null => {
  const dot = tokens.find(
    ({ text }, index) => text === '.' && /^[()[\]{};,]$/.test(tokens[index + 1]?.text ?? ''),
  );
  return dot ? { message: 'A name is missing after "."', offset: dot.start } : null;
};

/** What is often left out before a bracket, and its name in a message. */
const OMISSIONS = [
  [':', '":"'],
  ['>', '">"'],
  [' name ', 'A name'],
] as const;
const MAX_TOKENS_TRIED = 40;

const findOmission = (
  source: string,
  tokens: readonly SourceToken[],
  line: number,
): SyntaxProblem | null => {
  for (const { start } of tokens.filter((token) => token.line === line).slice(0, MAX_TOKENS_TRIED))
    for (const [text, name] of OMISSIONS)
      if (parses(source.slice(0, start) + text + source.slice(start)))
        return { message: `${name} is missing`, offset: start };
  return null;
};

/** Moves a problem to the line of its opening bracket, if an omission there made the parser misread the contents. */
const blameOpeningLine = (
  source: string,
  tokens: readonly SourceToken[],
  { offset }: SyntaxProblem,
): SyntaxProblem | null => {
  const open: SourceToken[] = [];
  for (const token of tokens) {
    if (token.start >= offset) break;
    if (token.bracket === null) continue;
    if ('([{'.includes(token.bracket)) open.push(token);
    else open.pop();
  }
  const line = lineAt(source, offset);
  const opening = open.findLast((token) => token.line < line);
  const omission = opening && findOmission(source, tokens, opening.line);
  return omission && findOmission(source, tokens, line) === null ? omission : null;
};

/** A missing backtick swaps code and text up to the end of the file. */
const findLoneBacktick = (source: string): SyntaxProblem | null => {
  const odd = [...source.matchAll(/^.*$/gm)].filter(([line]) => line.split('`').length % 2 === 0);
  const [line] = odd;
  return line && odd.length === 1 ? { message: '"`" is missing', offset: line.index } : null;
};

const findProblem = (source: string): SyntaxProblem | null => {
  const { problem: lexical, tokens } = tokenize(source);
  if (lexical !== null) return findLoneBacktick(source) ?? lexical;
  const certain = findBracketProblem(source, tokens, parses) ?? findDanglingDot(tokens);
  if (certain !== null) return certain;
  const first = firstProblem(source, tokens);
  return (
    first &&
    (blameUnfinishedLine(source, tokens, first) ?? blameOpeningLine(source, tokens, first) ?? first)
  );
};

/** Describes the syntax error in TypeScript that does not parse, at the line that needs the correction. */
export const locateSyntaxError = (
  source: string,
): { readonly message: string; readonly line: number; readonly column: number } => {
  const { message, offset } = findProblem(source) ?? { message: 'Unexpected token', offset: 0 };
  const before = source.slice(0, offset);
  return { message, line: lineAt(source, offset), column: offset - before.lastIndexOf('\n') };
};
