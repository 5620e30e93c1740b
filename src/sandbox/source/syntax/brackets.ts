import { indentOf, type SourceToken, type SyntaxProblem } from './tokens.ts';

const PAIRS = ['()', '[]', '{}'] as const;
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/** The characters that may be parsed to try repairs, which bounds the time for any source. */
const MAX_PARSED_CHARACTERS = 3_000_000;
const MAX_REPAIRS = 200;
/** Ranking the repairs takes time in the square of the number of brackets and lines. */
const MAX_MARKS = 6_000;

/** Breaks ties against a removal, a bracket at the start of a line, and a block that opens in mid-line. */
const UNUSUAL = 0.5;

type Mark = Pick<SourceToken, 'bracket' | 'line' | 'indent' | 'startsLine'>;

/** An edit of one bracket: the text that it gives, and how well the indentation then fits. */
interface Repair extends SyntaxProblem {
  readonly cost: number;
  readonly apply: () => string;
}

/** Counts the lines whose indentation contradicts the nesting. It is infinite if the brackets do not match. */
const layoutCost = (marks: readonly Mark[]): number => {
  const open: Mark[] = [];
  /** The indentation of the first line inside each open bracket, and at the top level. */
  const innerIndents: (number | undefined)[] = [];
  let cost = 0;
  for (const mark of marks) {
    const { bracket, indent, line, startsLine } = mark;
    const opener = open.at(-1);
    if (bracket === null || bracket in CLOSERS) {
      if (startsLine) {
        innerIndents[open.length] ??= indent;
        if (indent !== innerIndents[open.length]) cost += 1;
        if (opener !== undefined && indent <= opener.indent) cost += 1;
      }
      if (bracket !== null) open.push(mark);
      continue;
    }
    if (opener === undefined || CLOSERS[opener.bracket ?? ''] !== bracket) return Infinity;
    if (opener.line !== line && opener.indent !== indent) cost += 1;
    innerIndents[open.length] = undefined;
    open.pop();
  }
  return open.length === 0 ? cost : Infinity;
};

const isMark = ({ bracket, startsLine }: SourceToken): boolean => bracket !== null || startsLine;

/** Lists the ways to insert a bracket after a token, before the first one of a line, or on a line of its own. */
function* insertions(
  source: string,
  tokens: readonly SourceToken[],
  bracket: string,
): Generator<Repair> {
  const marks: readonly Mark[] = tokens.filter(isMark);
  const message = `"${bracket}" is missing`;
  const at = (offset: number, cost: number): Repair => ({
    message,
    offset,
    cost,
    apply: () => source.slice(0, offset) + bracket + source.slice(offset),
  });
  let count = 0;
  let costAfter = Infinity;
  for (const [index, token] of tokens.entries()) {
    if (token.startsLine) {
      const first = [
        { ...token, bracket },
        { ...token, startsLine: false },
      ];
      yield at(token.start, UNUSUAL + layoutCost(marks.toSpliced(count, 1, ...first)));
    }
    if (isMark(token)) {
      count += 1;
      costAfter = layoutCost(marks.toSpliced(count, 0, { ...token, bracket, startsLine: false }));
    }
    const endsLine = tokens[index + 1]?.startsLine !== false;
    yield at(token.end, costAfter + (bracket === '{' && !endsLine ? UNUSUAL : 0));
    if (bracket in CLOSERS || !endsLine) continue;
    const gap = source.slice(token.end, tokens[index + 1]?.start);
    const blank = /\n[ \t]+(?=\n|$)/.exec(gap) ?? /\n(?=\n|$)/.exec(gap);
    if (blank === null) continue;
    const own = {
      bracket,
      line: token.line + 1,
      indent: indentOf(blank[0].slice(1)),
      startsLine: true,
    };
    yield at(token.end + blank.index + 1, layoutCost(marks.toSpliced(count, 0, own)));
  }
}

const removals = (
  source: string,
  tokens: readonly SourceToken[],
  bracket: string,
): readonly Repair[] => {
  const marks = tokens.filter(isMark);
  return marks.flatMap(({ end, start, text }, index) =>
    text === bracket
      ? {
          message: `"${bracket}" has no matching bracket`,
          offset: start,
          cost: UNUSUAL + layoutCost(marks.toSpliced(index, 1)),
          apply: () => source.slice(0, start) + source.slice(end),
        }
      : [],
  );
};

/**
 * Finds the one missing or surplus bracket, if there is one. A parser notices it many lines later, so this
 * takes the repair that fits the indentation best among those that make the source parse.
 */
export const findBracketProblem = (
  source: string,
  tokens: readonly SourceToken[],
  parses: (source: string) => boolean,
): SyntaxProblem | null => {
  if (tokens.filter(isMark).length > MAX_MARKS) return null;
  const count = (text: string): number => tokens.filter(({ bracket }) => bracket === text).length;
  const repairs = PAIRS.flatMap(([opener = '', closer = '']) => {
    const excess = count(opener) - count(closer);
    if (Math.abs(excess) !== 1) return [];
    const [missing, surplus] = excess > 0 ? [closer, opener] : [opener, closer];
    return [...insertions(source, tokens, missing), ...removals(source, tokens, surplus)];
  });
  const best = repairs
    .filter(({ cost }) => cost < Infinity)
    .sort((one, other) => one.cost - other.cost)
    .slice(0, Math.min(MAX_REPAIRS, MAX_PARSED_CHARACTERS / source.length))
    .find(({ apply }) => parses(apply()));
  return best ?? null;
};
