import type { Token, Tokens } from 'marked';
import { CodeError } from '../../sandbox/errors.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { LabError } from '../lab.ts';

/** The names of the fenced blocks that have a meaning in a lab file. */
export const BLOCKS = ['starter', 'judge', 'check', 'search', 'server'];

/** A fenced block of a lab file. */
export interface LabFileBlock {
  readonly name: string;
  /** The words that follow the name, joined by single spaces. */
  readonly options: string;
  readonly text: string;
  /** The line of the opening fence. */
  readonly line: number;
}

/** Throws a LabError about a line of the file. */
export const refuseLine = (line: number, sentence: string): never => {
  throw new LabError(`Line ${line}: ${sentence}`);
};

const wordsOf = (token: Token): readonly string[] =>
  token.type === 'code' ? ((token.lang ?? '').match(/[^\s,:={}]+/g) ?? []) : [];

/** Whether a token is one of `BLOCKS`, and so no part of the prose. */
export const isBlock = (token: Token): token is Tokens.Code =>
  BLOCKS.includes(wordsOf(token)[0]?.toLowerCase() ?? '');

/** Returns the blocks of a file in order. */
export const blocksOf = (tokens: readonly Token[]): readonly LabFileBlock[] => {
  let next = 1;
  return tokens.flatMap((token) => {
    const line = next;
    next += token.raw.split('\n').length - 1;
    if (!isBlock(token)) return [];
    const [name = '', ...options] = wordsOf(token);
    return { name: name.toLowerCase(), options: options.join(' '), text: token.text, line };
  });
};

/** Returns the block with this name, if there is one, and refuses a second. */
export const optionalBlock = (
  blocks: readonly LabFileBlock[],
  name: string,
): LabFileBlock | undefined => {
  const [first, second] = blocks.filter((block) => block.name === name);
  return second === undefined
    ? first
    : refuseLine(second.line, `This is a second \`\`\`${name} block. A file can have only one.`);
};

/** A block of code, and the line of its opening fence. */
export type CodeBlock = Pick<LabFileBlock, 'line' | 'text'>;

const lineNaming = ({ text }: CodeBlock, name: string): number =>
  text
    .split('\n')
    .findIndex((line) => line.split(/[^\p{L}\p{N}_$ -]/u).some((each) => each.trim() === name)) + 1;

/**
 * Returns the lecturer's error for an exception in a block, at its line of the file.
 * @param name shows the line, if the exception has none
 */
export const mistakeIn = (
  part: string,
  block: CodeBlock,
  error: InvariantError,
  advice = '',
  name?: string,
): LabError => {
  const thrownAt = error instanceof CodeError ? error.location?.line : undefined;
  const line = block.line + (thrownAt ?? (name === undefined ? 0 : lineNaming(block, name)));
  return new LabError(`The lab has a mistake in ${part}: Line ${line}: ${error.message}${advice}`);
};

/** Runs one part of building a lab, and blames that part's block for an error. */
export const inPart = async <Result>(
  part: string,
  block: CodeBlock,
  build: () => Result,
): Promise<Awaited<Result>> => {
  try {
    return await build();
  } catch (error) {
    throw error instanceof InvariantError ? mistakeIn(part, block, error) : error;
  }
};
