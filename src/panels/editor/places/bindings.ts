/* Relates each use of a name to its declaration, by JavaScript's rules of scope. */
import {
  childOf,
  closest,
  descendantsOf,
  isFunction,
  type SyntaxTreeNode,
  siblingOf,
  wrappedExpressionOf,
} from './syntax.ts';

/** The names in one file. A definition is the name's node in its declaration. */
export interface NameBindings {
  /** Returns the definition that a use of a name refers to, or null for a global. */
  readonly definitionOf: (use: SyntaxTreeNode) => SyntaxTreeNode | null;
  readonly usesOf: (definition: SyntaxTreeNode) => readonly SyntaxTreeNode[];
  /** Returns whether a name is declared once and never assigned to. */
  readonly isConstant: (definition: SyntaxTreeNode) => boolean;
}

/** Returns whether a node reads a variable, as the shorthand property `{ machine }` also does. */
export const isVariableRead = ({ name, parent }: SyntaxTreeNode): boolean =>
  name === 'VariableName' ||
  (name === 'PropertyDefinition' && parent?.name === 'Property' && parent.parts.length === 1);

const isDefinition = ({ name, parent }: SyntaxTreeNode): boolean =>
  name === 'VariableDefinition' ||
  (name === 'TypeDefinition' && parent?.name === 'EnumDeclaration') ||
  (name === 'PropertyName' && parent?.name === 'PatternProperty' && !childOf(parent, ':'));

/** Lists the names that a parameter or the left side of a declaration defines. It may be a pattern. */
export const namesDefinedIn = (target: SyntaxTreeNode): readonly SyntaxTreeNode[] =>
  [target, ...descendantsOf(target)].filter(isDefinition);

/** Lists a function's parameters, without their types and defaults. */
export const parametersOf = (callee: SyntaxTreeNode): readonly SyntaxTreeNode[] =>
  (childOf(callee, 'ParamList')?.parts ?? []).filter(({ name }) =>
    /^(VariableDefinition|(Object|Array)Pattern|Spread)$/.test(name),
  );

/** Returns the value that a declaration gives to one name. */
export const initializerOf = (definition: SyntaxTreeNode): SyntaxTreeNode | undefined => {
  if (definition.parent?.name !== 'VariableDeclaration') return undefined;
  const offset = siblingOf(definition)?.name === 'TypeAnnotation' ? 2 : 1;
  return siblingOf(definition, offset)?.name === 'Equals'
    ? siblingOf(definition, offset + 1)
    : undefined;
};

/** Returns whether an expression is assigned to, also by destructuring, or is deleted. */
export const isAssignedOrDeleted = (node: SyntaxTreeNode): boolean => {
  const { parent } = node;
  if (parent === null) return false;
  const isInPattern =
    /^(ArrayExpression|ObjectExpression|ArrayPattern|ObjectPattern)$/.test(parent.name) ||
    (/^(Pattern)?Property$/.test(parent.name) && parent.parts.at(-1) === node);
  // Checks the next token directly, because Lezer parses a member inside a destructuring pattern as an expression, and
  // then fails at the `=`.
  if (/^(=|of|in)$/.test(siblingOf(node)?.text ?? '') && parent.name !== 'BinaryExpression')
    return true;
  if (isInPattern || wrappedExpressionOf(parent) === node) return isAssignedOrDeleted(parent);
  if (parent.name === 'AssignmentExpression') return parent.parts[0] === node;
  return (
    /^(Unary|Postfix)Expression$/.test(parent.name) &&
    parent.parts.some(({ text }) => /^(delete|\+\+|--)$/.test(text))
  );
};

const scopeOf = ({ parent }: SyntaxTreeNode): SyntaxTreeNode | null => {
  const declaration = closest(parent, ({ name }) => !/Pattern/.test(name));
  const isVar = childOf(declaration, 'var') !== undefined;
  return closest(
    parent?.name === 'FunctionDeclaration' ? parent.parent : parent,
    (each) =>
      each.name === 'Script' ||
      isFunction(each) ||
      (!isVar && /^(Block|ForStatement|SwitchBody|CatchClause|ClassExpression)$/.test(each.name)),
  );
};

/** Reads the names in the nodes of a file. */
export const readBindings = (nodes: readonly SyntaxTreeNode[]): NameBindings => {
  const scopes = new Map<SyntaxTreeNode | null, Map<string, SyntaxTreeNode>>();
  const redeclared = new Set<SyntaxTreeNode>();
  for (const definition of nodes.filter(isDefinition)) {
    const scope = scopeOf(definition);
    const names = scopes.get(scope) ?? new Map<string, SyntaxTreeNode>();
    if (names.has(definition.text)) redeclared.add(definition);
    scopes.set(scope, names.set(definition.text, definition));
  }
  const definitionOf = (use: SyntaxTreeNode): SyntaxTreeNode | null => {
    const scope = closest(use, (each) => scopes.get(each)?.has(use.text) === true);
    return (scope && scopes.get(scope)?.get(use.text)) ?? null;
  };
  const uses = new Map<SyntaxTreeNode | null, SyntaxTreeNode[]>();
  const assigned = new Set<SyntaxTreeNode | null>();
  for (const use of nodes.filter(isVariableRead)) {
    const definition = definitionOf(use);
    uses
      .set(definition, uses.get(definition) ?? [])
      .get(definition)
      ?.push(use);
    if (isAssignedOrDeleted(use)) assigned.add(definition);
  }
  return {
    definitionOf,
    usesOf: (definition) => uses.get(definition) ?? [],
    isConstant: (definition) => !redeclared.has(definition) && !assigned.has(definition),
  };
};

/** Returns the exported name that a definition imports, `*` for a whole module, or null if it is no import. */
export const importedNameOf = (definition: SyntaxTreeNode | null): string | null => {
  if (!definition || !/^Import(Group|Declaration)$/.test(definition.parent?.name ?? ''))
    return null;
  const isRenamed = siblingOf(definition, -1)?.name === 'as';
  return (isRenamed ? siblingOf(definition, -2) : definition)?.text ?? null;
};
