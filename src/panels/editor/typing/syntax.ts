/* Queries on TypeScript's syntax tree. */
import ts from 'typescript-5';

/** All nodes of a file. */
export type SyntaxNodes = readonly ts.Node[];

/** Lists a node and the nodes inside it, in the order of the source. It enters only those that `enters` accepts. */
export const descendantsOf = (
  root: ts.Node,
  enters: (node: ts.Node) => boolean = () => true,
): readonly ts.Node[] => {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    if (enters(node)) node.forEachChild(visit);
  };
  visit(root);
  return nodes;
};

/** Returns an expression without its parentheses, `as` and `satisfies`. */
export const unwrapExpression = (node: ts.Node): ts.Node =>
  ts.isParenthesizedExpression(node) || ts.isAsExpression(node) || ts.isSatisfiesExpression(node)
    ? unwrapExpression(node.expression)
    : node;

/** Returns the text of a name or a string, and `b` for `a.b`. */
export const nameOf = (node: ts.Node | undefined): string | undefined => {
  if (node === undefined) return undefined;
  if (ts.isPropertyAccessExpression(node)) return node.name.text;
  return ts.isIdentifier(node) || ts.isStringLiteralLike(node) ? node.text : undefined;
};

/** Returns whether a node calls a function or a method that has one of these names. */
export const isCallOf = (node: ts.Node, ...names: readonly string[]): node is ts.CallExpression =>
  ts.isCallExpression(node) && names.includes(nameOf(node.expression) ?? '');

/** Returns the value that an object literal gives a key. A method is its own value. */
export const objectLiteralValueAt = (
  object: ts.Node | undefined,
  key: string,
): ts.Node | undefined => {
  const literal = object && unwrapExpression(object);
  if (literal === undefined || !ts.isObjectLiteralExpression(literal)) return undefined;
  const property = literal.properties.find(({ name }) => nameOf(name) === key);
  if (property === undefined) return undefined;
  if (ts.isPropertyAssignment(property)) return unwrapExpression(property.initializer);
  return ts.isShorthandPropertyAssignment(property) ? property.name : property;
};

const branchesOf = (expression: ts.Node): readonly ts.Node[] => {
  const inner = unwrapExpression(expression);
  return ts.isConditionalExpression(inner)
    ? [inner.whenTrue, inner.whenFalse].flatMap(branchesOf)
    : [inner];
};

/** Lists the expressions that a function can return. Any other expression is its own result. */
export const returnedExpressionsOf = (node: ts.Node): readonly ts.Node[] => {
  if (!ts.isFunctionLike(node)) return branchesOf(node);
  const body = 'body' in node ? node.body : undefined;
  if (body === undefined) return [];
  if (!ts.isBlock(body)) return branchesOf(body);
  return descendantsOf(body, (each) => !ts.isFunctionLike(each))
    .filter(ts.isReturnStatement)
    .flatMap(({ expression }) => (expression ? branchesOf(expression) : []));
};

/** Lists the keys of an object literal, apart from spreads and computed keys. */
export const objectLiteralKeysOf = ({
  properties,
}: ts.ObjectLiteralExpression): readonly string[] =>
  properties.flatMap(({ name }) => nameOf(name) ?? []);

/** Lists the targets of assignments, such as `a.b` in `a.b += 1`. */
export const assignmentTargetsIn = (nodes: readonly ts.Node[]): readonly ts.Node[] =>
  nodes
    .filter(ts.isBinaryExpression)
    .filter(
      ({ operatorToken: { kind } }) =>
        kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment,
    )
    .map(({ left }) => left);

/** Returns whether an object literal has a spread or a computed key. */
export const hasSpreadOrComputedKey = (literal: ts.ObjectLiteralExpression): boolean =>
  objectLiteralKeysOf(literal).length < literal.properties.length;

/** Lists the fields that are read from any object, as `b` is in `a.b` and in `{ b } = a`. */
export const listReadFields = (nodes: SyntaxNodes): readonly string[] => {
  const assigned = new Set(assignmentTargetsIn(nodes));
  return nodes.flatMap((node) => {
    if (ts.isBindingElement(node)) return nameOf(node.propertyName ?? node.name) ?? [];
    return ts.isPropertyAccessExpression(node) && !assigned.has(node) ? node.name.text : [];
  });
};

/** Returns the innermost node that covers a range of a file. */
export const syntaxNodeAt = (file: ts.SourceFile, start: number, end: number): ts.Node => {
  const covers = (node: ts.Node): boolean => node.getStart() <= start && end <= node.end;
  return descendantsOf(file, (node) => node === file || covers(node)).findLast(covers) ?? file;
};
