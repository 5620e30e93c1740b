/* Slips in a judge that would throw nothing, and so are found in its syntax. */
import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import { parseTyped } from '../../sandbox/source/compile.ts';
import { unwrapCode } from '../../sandbox/source/typed-code.ts';

/** Returns the names and other words of a text. */
export const wordsIn = (text: string): readonly string[] => text.match(/[\p{L}\p{N}_$]+/gu) ?? [];

const nameOf = (key: AnyNode, isComputed: boolean): readonly string[] =>
  key.type === 'Identifier' && !isComputed ? [key.name] : [];

const keysOf = (node: AnyNode & { readonly properties: readonly AnyNode[] }): readonly string[] =>
  node.properties.flatMap((each) =>
    each.type === 'Property' ? nameOf(each.key, each.computed) : [],
  );

const namesReadBy = (node: AnyNode): readonly string[] => {
  if (node.type === 'MemberExpression') return nameOf(node.property, node.computed);
  return node.type === 'ObjectPattern' ? keysOf(node) : [];
};

const namesSetBy = (node: AnyNode): readonly string[] => {
  if (node.type === 'ObjectExpression') return keysOf(node);
  if (node.type === 'AssignmentExpression' && node.left.type === 'MemberExpression')
    return namesReadBy(node.left);
  if (node.type === 'TemplateElement') return wordsIn(node.value.raw);
  return node.type === 'Literal' && typeof node.value === 'string' ? wordsIn(node.value) : [];
};

/** Lists the syntax nodes of a judge that compiles. */
export const listNodes = (judge: string): readonly AnyNode[] => {
  const nodes: AnyNode[] = [];
  full(parseTyped(unwrapCode(judge), 'the judge').tree, (node) => void nodes.push(node as AnyNode));
  return nodes;
};

/**
 * Returns the fields that a judge reads by name, but that neither it nor the rest of the lab file sets or mentions.
 * Most are methods, such as `every`. One that is missing from a log entry or a message is misspelt.
 */
export const findUnsetNames = (nodes: readonly AnyNode[], rest: string): readonly string[] => {
  const known = new Set([...wordsIn(rest), ...nodes.flatMap(namesSetBy)]);
  return [...new Set(nodes.flatMap(namesReadBy))].filter((name) => !known.has(name));
};

const isReport = (node: AnyNode): boolean => {
  if (node.type === 'CallExpression')
    return node.callee.type === 'Identifier' && node.callee.name === 'violation';
  if (node.type === 'BinaryExpression') return node.operator === '+';
  return node.type === 'TemplateLiteral' || node.type === 'Literal';
};

const isDiscarded = (node: AnyNode): boolean =>
  node.type === 'ExpressionStatement'
    ? node.directive !== 'use strict' && isReport(node.expression)
    : // Without `return` or brackets, the memory `{ first: value }` is a block with a label.
      node.type === 'LabeledStatement' && node.body.type === 'ExpressionStatement';

/** Returns the line of a sentence, violation or memory that is computed but not returned, if there is one. */
export const findMissingReturn = (nodes: readonly AnyNode[]): number | undefined =>
  nodes.find(isDiscarded)?.loc?.start.line;
