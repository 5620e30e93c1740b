/* The calls that a user's protocol gets besides those of `module-state.ts`. `sandbox/prelude/constants.ts` has their functions. */
import type { AnyNode, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import type { Wrap } from './module-edits.ts';

/** The built-in functions that change their first argument. Those of `Reflect` would fail without an error. */
const CHANGING_CALLS =
  /^(Object|Reflect)\.(assign|definePropert(y|ies)|deleteProperty|set|setPrototypeOf)$/;

/** A container's method that is called in this way passes by the container's own guard. */
const BORROWED_METHODS =
  /\.(add|clear|delete|fill|pop|push|reverse|set|shift|sort|splice|unshift)\.(apply|call)$/;

const calling = (name: string, node: AnyNode): Wrap => ({
  node,
  before: ` $$constants.${name}((`,
  after: '))',
});

/** Lists the objects whose members an assignment to this target changes. */
const objectsIn = (target: AnyNode | null): readonly AnyNode[] => {
  switch (target?.type) {
    case 'MemberExpression':
      return target.object.type === 'Super' ? [] : [target.object];
    case 'ObjectPattern':
      return target.properties.flatMap((each) => objectsIn('value' in each ? each.value : each));
    case 'ArrayPattern':
      return target.elements.flatMap(objectsIn);
    case 'AssignmentPattern':
      return objectsIn(target.left);
    case 'RestElement':
      return objectsIn(target.argument);
    default:
      return [];
  }
};

/** Spells a chain of members, such as `Object.assign`. Any other part is left empty. */
const nameOf = (node: AnyNode): string => {
  if (node.type === 'MemberExpression') return `${nameOf(node.object)}.${nameOf(node.property)}`;
  return node.type === 'Identifier' ? node.name : '';
};

const isPrivate = (node: AnyNode): boolean => node.type === 'PrivateIdentifier';

/** Hands over a value that freezing could not reach later. A function would lose its name, and holds no data. */
const holding = (value: AnyNode | null | undefined): readonly Wrap[] =>
  value && !/Function|Class|^Literal|Spread/.test(value.type) ? [calling('hold', value)] : [];

const wrapsOfCall = (callee: AnyNode, first: AnyNode | undefined): readonly Wrap[] => {
  if (first === undefined || first.type === 'SpreadElement') return [];
  const name = nameOf(callee);
  if (/^Object\.(freeze|seal)$/.test(name)) return [calling('lock', first)];
  // A method that is bound now must be the guarded one.
  if (/\.(add|clear|delete|set)\.bind$/.test(name))
    return [calling('lock', Object(callee).object.object)];
  return CHANGING_CALLS.test(name) || BORROWED_METHODS.test(name)
    ? [calling('writable', first)]
    : [];
};

const writable = (target: AnyNode): readonly Wrap[] =>
  objectsIn(target).map((object) => calling('writable', object));

const wrapsOf = (node: AnyNode): readonly Wrap[] => {
  switch (node.type) {
    case 'AssignmentExpression': {
      const { left, right } = node;
      const isHidden =
        nameOf(left).startsWith('globalThis.') ||
        (left.type === 'MemberExpression' && isPrivate(left.property));
      return [...writable(left), ...(isHidden ? holding(right) : [])];
    }
    case 'UpdateExpression':
      return writable(node.argument);
    case 'UnaryExpression':
      return node.operator === 'delete' ? writable(node.argument) : [];
    case 'CallExpression':
      return wrapsOfCall(node.callee, node.arguments[0]);
    case 'NewExpression':
      // Its values cannot be listed later.
      return nameOf(node.callee) === 'WeakMap'
        ? [calling('lock', node), ...holding(node.arguments[0])]
        : [];
    case 'ForInStatement':
    case 'ForOfStatement':
      return writable(node.left);
    case 'PropertyDefinition':
      return isPrivate(node.key) ? holding(node.value) : [];
    case 'ExportDefaultDeclaration':
      return holding(node.declaration);
    default:
      return [];
  }
};

/** Returns, for each node that needs them, the calls that refuse a write to a constant at its line. */
export const guardWrites = (tree: Program): ReadonlyMap<AnyNode, readonly Wrap[]> => {
  const wraps = new Map<AnyNode, readonly Wrap[]>();
  const scopesWithClosures = new Set<AnyNode>();
  const variables: (readonly [node: AnyNode & { type: 'VariableDeclarator' }, scope: AnyNode])[] =
    [];
  fullAncestor(tree, (visited, _, path) => {
    const [node, ancestors] = [visited as AnyNode, path as AnyNode[]];
    wraps.set(node, wrapsOf(node));
    if (/Function/.test(node.type)) for (const each of ancestors) scopesWithClosures.add(each);
    const [outer, scope] = ancestors.slice(-4);
    // The variables of a file or of a whole function are handed over by name, which those of a block cannot be.
    if (node.type === 'VariableDeclarator' && scope && !/Function/.test(outer?.type ?? ''))
      variables.push([node, scope]);
  });
  for (const [node, scope] of variables)
    if (scopesWithClosures.has(scope)) wraps.set(node, holding(node.init));
  return wraps;
};
