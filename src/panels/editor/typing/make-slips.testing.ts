/* Makes the typing slips of a beginner, each in one token. */
import ts from 'typescript-5';
import { draw, pick, randomBelow, shuffled, streamKey } from '../../../sim/data/random.ts';
import { descendantsOf, nameOf } from './syntax.ts';

/** A file with one changed token. */
export interface FileWithTypo {
  readonly source: string;
  readonly line: number;
  readonly change: string;
}

/** The words of other languages and libraries. */
const CONFUSIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    get: 'read',
    put: 'write',
    kind: 'type',
    length: 'size',
    size: 'length',
    value: 'data',
    from: 'sender',
    includes: 'contains',
    operation: 'op',
    peers: 'nodes',
  }),
);

/** Swaps two letters, drops one, doubles one or changes its case, or confuses the whole word. */
const misspell = (word: string, key: number): string => {
  const index = randomBelow(draw(key, 0), word.length - 1);
  const [head, letter, rest] = [word.slice(0, index), word.charAt(index), word.slice(index + 1)];
  const otherCase = letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase();
  return pick(draw(key, 1), [
    head + rest.charAt(0) + letter + rest.slice(1),
    head + rest,
    word.slice(0, -1),
    head + letter + letter + rest,
    head + otherCase + rest,
    ...[CONFUSIONS.get(word) ?? []].flat(),
  ]);
};

/** Returns whether a token is the protocol's ID or the name of its only state. Another name there is no mistake. */
const isFreeName = ({ parent }: ts.Node, isField: boolean): boolean => {
  const owner = isField ? parent.parent.parent : parent;
  const isNamed = ts.isPropertyAssignment(owner) || ts.isVariableDeclaration(owner);
  const name = isNamed && nameOf(owner.name);
  if (!isField) return name === 'id';
  return (
    name === 'states' &&
    ts.isObjectLiteralExpression(parent.parent) &&
    parent.parent.properties.length === 1
  );
};

/** Returns where a node can slip, and what it then becomes. A misspelt variable throws, so it is left out. */
const slipsOf = (node: ts.Node, key: number): readonly (readonly [number, string, string])[] => {
  const start = node.getStart();
  if (ts.isReturnStatement(node)) return node.expression ? [[start, 'return', '']] : [];
  if (node.kind === ts.SyntaxKind.EqualsEqualsEqualsToken) return [[start, '===', '=']];
  const { parent } = node;
  const isField =
    ts.isIdentifier(node) &&
    (ts.isPropertyAccessExpression(parent) || ts.isObjectLiteralElement(parent)) &&
    parent.name === node;
  if (!isField && !ts.isStringLiteral(node)) return [];
  if (!/^[a-z]\w+$/i.test(node.text) || isFreeName(node, isField)) return [];
  return [[start + Number(!isField), node.text, misspell(node.text, key)]];
};

/** Lists one slip for each field, key, one-word string, `return` and `===` of a file, in a seeded order. */
export const listFilesWithTypos = (source: string, seed: number): readonly FileWithTypo[] => {
  const file = ts.createSourceFile('code.ts', source, ts.ScriptTarget.Latest, true);
  const key = streamKey(seed, source);
  const slips = descendantsOf(file, (node) => !ts.isTypeNode(node) && !ts.isImportDeclaration(node))
    .slice(1)
    .flatMap((node, index) => slipsOf(node, draw(key, index + 1)))
    .filter(([, right, wrong]) => right !== wrong)
    .map(([start, right, wrong]) => ({
      source: source.slice(0, start) + wrong + source.slice(start + right.length),
      line: source.slice(0, start).split('\n').length,
      change: `${right} → ${wrong}`,
    }));
  return shuffled(draw(key, 0), slips);
};
