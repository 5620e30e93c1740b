/* Infers the fields of a server's context. Where the source may not show every field, the type accepts any. */
import { difference, uniq } from 'es-toolkit/array';
import ts from 'typescript-5';
import { correctSpelling } from './spelling.ts';
import {
  assignmentTargetsIn,
  hasSpreadOrComputedKey,
  isCallOf,
  listReadFields,
  nameOf,
  objectLiteralKeysOf,
  objectLiteralValueAt,
  returnedExpressionsOf,
  type SyntaxNodes,
  unwrapExpression,
} from './syntax.ts';

/** The usual names of a server's variables. The kit's examples call them `my` in `update`. */
const isState = (node: ts.Node): boolean => ['context', 'state', 'my'].includes(nameOf(node) ?? '');

/** Returns whether an update may have keys that its source does not show. A copy of the context adds none. */
const hidesUpdate = ({ properties }: ts.ObjectLiteralExpression): boolean =>
  properties.some((each) =>
    ts.isSpreadAssignment(each) ? !isState(each.expression) : nameOf(each.name) === undefined,
  );

/** Lists the keys of the objects in variables and in the results of functions, any of which may be an update. */
const listHelperKeys = (nodes: SyntaxNodes): readonly string[] =>
  nodes
    .flatMap((node) => {
      if (ts.isVariableDeclaration(node))
        return node.initializer ? unwrapExpression(node.initializer) : [];
      return ts.isFunctionLike(node) ? returnedExpressionsOf(node) : [];
    })
    .filter(ts.isObjectLiteralExpression)
    .filter((literal) => objectLiteralValueAt(literal, 'type') === undefined)
    .flatMap(objectLiteralKeysOf);

/**
 * Returns the type for a value that is an array, Set or Map, which have members of their own such as `length`. Returns
 * `any` for any other object, and undefined otherwise.
 */
const collectionOf = (value: ts.Node | undefined): string | undefined => {
  if (value === undefined) return undefined;
  if (ts.isArrayLiteralExpression(value)) return 'any[]';
  if (ts.isObjectLiteralExpression(value)) return 'any';
  if (!ts.isNewExpression(value)) return undefined;
  const name = nameOf(value.expression);
  if (name === 'Set') return 'Set<any>';
  return name === 'Map' ? 'Map<any, any>' : 'any';
};

/** Returns the type of the context and its fields: those that it begins with, and those that a step may add. */
export const inferStateType = (
  nodes: SyntaxNodes,
  initial: ts.Node | undefined,
): { readonly fields: readonly string[]; readonly type: string } => {
  const results = initial ? returnedExpressionsOf(initial) : [];
  const starts = results.filter(ts.isObjectLiteralExpression);
  const updates = nodes
    .flatMap((node) =>
      isCallOf(node, 'assign') ? node.arguments.flatMap(returnedExpressionsOf) : [],
    )
    .filter(ts.isObjectLiteralExpression);
  const assigned = assignmentTargetsIn(nodes);
  const read = listReadFields(nodes);
  const first = starts.flatMap(objectLiteralKeysOf);
  const later = difference(
    [
      ...updates.flatMap(objectLiteralKeysOf),
      ...assigned.filter(ts.isPropertyAccessExpression).map(({ name }) => name.text),
      ...listHelperKeys(nodes).filter((key) => read.includes(key)),
    ],
    first,
  );
  // A field that is never read may be a typo. An initial field is then corrected to a similar field that a step sets,
  // and the other way round.
  const fields = uniq([
    ...first.map((name) =>
      read.includes(name)
        ? name
        : correctSpelling(
            name,
            later.filter((each) => read.includes(each)),
          ),
    ),
    ...later.map((name) => (read.includes(name) ? name : correctSpelling(name, first))),
  ]).filter((name) => name !== 'node');
  const members = fields.map((name) => {
    const [type = 'any', ...others] = [starts[0], ...updates].map((each) =>
      collectionOf(objectLiteralValueAt(each, name)),
    );
    const isKept = others.every((each) => each === undefined || each === type);
    return `${JSON.stringify(name)}: ${isKept ? type : 'any'};`;
  });
  const isOpen =
    starts.length < results.length ||
    starts.some(hasSpreadOrComputedKey) ||
    updates.some(hidesUpdate) ||
    assigned.some((each) => ts.isElementAccessExpression(each) && isState(each.expression));
  return { fields, type: `{ ${members.join(' ')} ${isOpen ? '[field: string]: any' : ''} }` };
};
