import type { AnyNode, Program } from 'acorn';
import { full } from 'acorn-walk';
import { declaredNames } from './module-edits.ts';

type Part = AnyNode | null | undefined;

/** These functions of `quorate` return their argument or a number. */
const PURE_IMPORTS = ['defineProtocol', 'ms', 'seconds', 'majorityOf'];

const pureImportsOf = ({ body }: Program): readonly string[] =>
  body
    .flatMap((node) => (node.type === 'ImportDeclaration' ? node.specifiers : []))
    .flatMap((each) =>
      each.type === 'ImportSpecifier' &&
      each.imported.type === 'Identifier' &&
      each.imported.name === each.local.name &&
      PURE_IMPORTS.includes(each.local.name)
        ? each.local.name
        : [],
    );

/** Whether evaluating a construct creates only functions, plain objects and arrays, and calls none of the module's code. */
const isInert = (node: Part, imports: readonly string[]): boolean => {
  const all = (parts: readonly Part[]): boolean => parts.every((part) => isInert(part, imports));
  const isNumber = (part: Part): boolean =>
    part?.type === 'Literal' && typeof part.value === 'number';
  switch (node?.type) {
    case undefined:
    case 'ImportDeclaration':
    case 'EmptyStatement':
    case 'Identifier':
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return true;
    case 'Literal':
      return node.regex === undefined;
    case 'UnaryExpression':
      return isNumber(node.argument);
    case 'ExportNamedDeclaration':
    case 'ExportDefaultDeclaration':
      return all([node.declaration]);
    case 'VariableDeclaration':
      return node.kind === 'const' && all(node.declarations);
    case 'VariableDeclarator':
      return node.id.type === 'Identifier' && all([node.init]);
    case 'ArrayExpression':
      return node.elements.every((each) => each?.type !== 'SpreadElement' && all([each]));
    case 'ObjectExpression':
      return all(node.properties);
    case 'SpreadElement':
      return all([node.argument]);
    case 'Property':
      return node.kind === 'init' && !node.computed && all([node.value]);
    case 'CallExpression': {
      const { arguments: given, callee } = node;
      if (callee.type !== 'Identifier' || !imports.includes(callee.name)) return false;
      // Arithmetic on an object would call its `valueOf`.
      return given.every((each) =>
        callee.name === 'defineProtocol'
          ? each.type === 'ObjectExpression' && all([each])
          : isNumber(each),
      );
    }
    default:
      return false;
  }
};

const targetOf = (node: AnyNode): Part => {
  if (node.type === 'UpdateExpression') return node.argument;
  const assigns = /^(AssignmentExpression|ForInStatement|ForOfStatement)$/.test(node.type);
  return assigns && 'left' in node ? node.left : null;
};

/**
 * Returns the top-level names of a module that can hold no state once their values are frozen, or null for any
 * other module. The runtime evaluates such a module once instead of for every step.
 */
export const inertNames = (tree: Program, code: string): readonly string[] | null => {
  const imports = pureImportsOf(tree);
  // An arrow function can reach the `arguments` of the function that wraps the module, and an escape can hide a name.
  if (/\barguments\b|\\u/.test(code) || !tree.body.every((node) => isInert(node, imports)))
    return null;
  const declarations = tree.body.flatMap((node) =>
    'declaration' in node ? (node.declaration ?? []) : node,
  );
  const functions = declarations
    .filter(({ type }) => type === 'FunctionDeclaration')
    .flatMap(declaredNames);
  // The name of a function declaration is a variable.
  let isReassigned = false;
  full(tree, (node) => {
    const target = targetOf(node as AnyNode);
    if (!target || target.type === 'MemberExpression') return;
    const text = code.slice(target.start, target.end);
    isReassigned ||= functions.some((name) => text.includes(name));
  });
  return isReassigned
    ? null
    : declarations.filter(({ type }) => type.endsWith('Declaration')).flatMap(declaredNames);
};
