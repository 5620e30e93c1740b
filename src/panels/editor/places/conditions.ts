/* Formats the condition of a guard from its source, as one line of text. */
import { anyMessage } from '../../../kit/statechart/update.ts';
import {
  descendantsOf,
  isComment,
  isFunction,
  literalKeyOf,
  returnedSyntaxNodesOf,
  type SyntaxTreeNode,
  unwrapSyntaxNode,
} from './syntax.ts';
import { argumentOf, type StaticValueResolver, type Value } from './values.ts';

/** Returns the expression that defines a named guard. */
type FindGuard = (name: string) => Value | null;

/** Combinations and names that are nested more deeply than this are shown as they are written. */
const MAX_DEPTH = 3;

const OPERATORS: Readonly<Record<string, string>> = { and: ' && ', or: ' || ' };

/** Returns a node's text without its comments and line breaks. */
const formatNode = (node: SyntaxTreeNode): string =>
  descendantsOf(node)
    .filter(isComment)
    .reduceRight(
      (text, { from, to }) => text.slice(0, from - node.from) + text.slice(to - node.from),
      node.text,
    )
    .replace(/\s*\n\s*(\??\.(?!\.))?/g, (_, dot?: string) => dot ?? ' ')
    .trim();

/** A function with one result is shown as that expression, and any other as its whole body. */
const formatFunction = (callee: SyntaxTreeNode): string => {
  const [result, second] = returnedSyntaxNodesOf(callee);
  return formatNode(result && !second ? unwrapSyntaxNode(result) : (callee.parts.at(-1) ?? callee));
};

/** Describes a `when` guard's test of the event's type, as in "the event is Vote". */
export const formatEventTest = (expected: string): string =>
  `the event is ${expected === anyMessage ? 'a message from a server' : expected}`;

/**
 * Returns a guard's condition, such as `term > my.currentTerm`. A named guard inside `not`, `and` or `or` is replaced
 * by its own condition.
 */
export const formatGuardCondition = (
  values: StaticValueResolver,
  findGuard: FindGuard,
  guard: Value,
  depth = 0,
): string => {
  const written = formatNode(guard.node);
  const value = values.resolve(guard);
  if (value === null || depth > MAX_DEPTH) return written;
  const format = (inner: Value | null | undefined): string =>
    inner ? formatGuardCondition(values, findGuard, inner, depth + 1) : '…';
  const { callee = '', node } = value;
  if (callee === 'not') return `!(${format(argumentOf(value, 0))})`;
  if (callee === 'when') return format(argumentOf(value, 1));
  if (Object.hasOwn(OPERATORS, callee))
    return values
      .itemsOf(argumentOf(value, 0))
      .map((each) => format(each))
      .map((text) => (/\|\||&&| \? /.test(text) ? `(${text})` : text))
      .join(OPERATORS[callee]);
  if (callee) return formatNode(node);
  // A call such as `atLeast(3)` is shown as written, because its arguments say more than the function that it returns.
  if (isFunction(node))
    return unwrapSyntaxNode(guard.node).name === 'CallExpression' ? written : formatFunction(node);
  const type = values.resolve(values.membersOf(value, 'type')[0]?.value) ?? value;
  const definition = findGuard(literalKeyOf(type.node) ?? '');
  return definition ? format(definition) : written;
};
