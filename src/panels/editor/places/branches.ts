/* Finds the statements that ran inside an action or handler that has a branch. */
import { Text } from '@codemirror/state';
import { keyStatements } from '../../../sandbox/source/statement-keys.ts';
import { argumentsOf, descendantsOf, isFunction, type SyntaxTreeNode } from './syntax.ts';
import type { SourceMemberRange } from './types.ts';
import { type StaticValueResolver, subexpressionValueOf, type Value } from './values.ts';

const BRANCHES = /^(If|Switch|Try|For|While|Do)Statement$/;

/**
 * How deeply a function may be nested in arrays, objects and calls and still be found, as in `[assign({ count: () => 1
 * })]`.
 */
const MAX_DEPTH = 3;

const isBlock = (node: SyntaxTreeNode | null): boolean =>
  /^(Block|SwitchBody)$/.test(node?.name ?? '');

/** Whether a node is a statement of a block or `switch`, or the body of a branch without braces. */
const isStatement = ({ name, parent }: SyntaxTreeNode): boolean => {
  const isListed = isBlock(parent);
  return name === 'Block'
    ? isListed
    : /(Statement|Declaration)$/.test(name) && (isListed || BRANCHES.test(parent?.name ?? ''));
};

/** Returns the part of a statement that is sure to have run: all of it up to the first block or statement inside it. */
const headOf = (statement: SyntaxTreeNode): SourceMemberRange => {
  const { from, text, to } = statement;
  const inner = descendantsOf(statement).find((each) => isBlock(each) || isStatement(each));
  const end = inner ? inner.from + Number(isBlock(inner)) : to;
  const { length } = text.slice(0, end - from).trimEnd();
  return { from, to: from + length, keyTo: from, valueFrom: from, isExact: true };
};

/** Returns the key of each statement in a file, as the sandbox reports it. */
export const readStatementKeys = (
  nodes: readonly SyntaxTreeNode[],
  source: string,
): ReadonlyMap<SyntaxTreeNode, string> => {
  // The sandbox's parser also counts Unicode's two separators as line breaks.
  const text = Text.of(source.split(/[\n\u2028\u2029]/));
  return keyStatements(nodes.filter(isStatement), ({ from }) => text.lineAt(from).number);
};

/** Lists the functions in an action, a list of actions or a handler. */
const functionsIn = (
  values: StaticValueResolver,
  given: Value | null,
  depth = 0,
): readonly SyntaxTreeNode[] => {
  const value = depth > MAX_DEPTH ? null : values.resolve(given);
  if (value === null) return [];
  const { callee, node } = value;
  if (isFunction(node)) return [node];
  if (!callee && !/^(Array|Object)Expression$/.test(node.name)) return [];
  return (callee ? argumentsOf(node) : node.parts)
    .map((part) => (part.name === 'Property' && !isFunction(part) ? part.parts.at(-1) : part))
    .flatMap((part) => functionsIn(values, subexpressionValueOf(value, part), depth + 1));
};

/** Lists the statements in actions or a handler, with their keys. A function without a branch has none. */
export const listStatements = (
  values: StaticValueResolver,
  keys: ReadonlyMap<SyntaxTreeNode, string>,
  code: Value | null,
): readonly (readonly [key: string, place: SourceMemberRange])[] =>
  [...new Set(functionsIn(values, code))]
    .map((each) => descendantsOf(each))
    .filter((inner) => inner.some(({ name }) => BRANCHES.test(name)))
    .flatMap((inner) => inner.filter(isStatement))
    .map((each) => [keys.get(each) ?? '', headOf(each)]);
