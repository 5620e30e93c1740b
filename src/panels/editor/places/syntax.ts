/* The editor's syntax tree as plain objects, which unlike Lezer's own nodes can be compared and used as keys. */
import { typescriptLanguage } from '@codemirror/lang-javascript';
import type { CodeOffsetRange } from './types.ts';

/** A node of the tree. `name` is Lezer's, such as `ObjectExpression` or `(`. */
export interface SyntaxTreeNode extends CodeOffsetRange {
  readonly name: string;
  readonly text: string;
  readonly parent: SyntaxTreeNode | null;
  /** All child nodes, including punctuation and comments. */
  readonly children: readonly SyntaxTreeNode[];
  /** The child nodes without punctuation and comments. A syntax error counts as a part. */
  readonly parts: readonly SyntaxTreeNode[];
}

const ERROR = '⚠';

/** Parses TypeScript, and lists all nodes in document order. The first is the root. */
export const parseTypeScript = (source: string): readonly SyntaxTreeNode[] => {
  const nodes: SyntaxTreeNode[] = [];
  const open: (SyntaxTreeNode & { children: SyntaxTreeNode[]; parts: SyntaxTreeNode[] })[] = [];
  typescriptLanguage.parser.parse(source).iterate({
    enter({ from, name, to }) {
      const parent = open.at(-1) ?? null;
      const node = {
        name,
        from,
        to,
        text: source.slice(from, to),
        parent,
        children: [],
        parts: [],
      };
      parent?.children.push(node);
      if (name === ERROR || (/^\w/.test(name) && !isComment(node))) parent?.parts.push(node);
      nodes.push(node);
      open.push(node);
    },
    leave: () => void open.pop(),
  });
  // JavaScript ends a line comment at U+2028 or U+2029, but Lezer does not, so such a comment can hide code. That code
  // could change anything, so the file is treated as empty.
  const hidesCode = nodes.some(
    ({ name, text }) => name === 'LineComment' && /[\u2028\u2029]/.test(text),
  );
  return hidesCode ? parseTypeScript('') : nodes;
};

/** Returns whether a node is a comment. */
export const isComment = ({ name }: SyntaxTreeNode): boolean => /^(Line|Block)Comment$/.test(name);

/** Returns whether the parser has failed directly inside a node, so that its parts may be misread. */
export const hasParseError = ({ parts }: SyntaxTreeNode): boolean =>
  parts.some(({ name }) => name === ERROR);

/** Returns a node's first child of a kind. */
export const childOf = (node: SyntaxTreeNode | null, name: string): SyntaxTreeNode | undefined =>
  node?.children.find((each) => each.name === name);

/** Returns the part that follows a node, or with an offset of -1 the one before it. */
export const siblingOf = (node: SyntaxTreeNode, offset = 1): SyntaxTreeNode | undefined =>
  node.parent?.parts[node.parent.parts.indexOf(node) + offset];

/** Returns a node or its nearest ancestor that passes a test. */
export const closest = (
  node: SyntaxTreeNode | null,
  test: (each: SyntaxTreeNode) => boolean,
): SyntaxTreeNode | null => {
  let current = node;
  while (current !== null && !test(current)) current = current.parent;
  return current;
};

/** Lists the nodes inside a node, in document order. It does not look into those that fail `enters`. */
export const descendantsOf = (
  node: SyntaxTreeNode,
  enters: (each: SyntaxTreeNode) => boolean = () => true,
): readonly SyntaxTreeNode[] => {
  const found: SyntaxTreeNode[] = [];
  const pending = node.children.toReversed();
  for (let each = pending.pop(); each; each = pending.pop()) {
    found.push(each);
    if (enters(each)) pending.push(...each.children.toReversed());
  }
  return found;
};

/** Returns whether a node is a function of any form, which includes a method. */
export const isFunction = (node: SyntaxTreeNode): boolean =>
  childOf(node, 'ParamList') !== undefined;

/**
 * If a node only wraps another expression, as `(x)`, `x!`, `x<T>`, `<T>x` and `x as T` wrap `x`, returns that
 * expression.
 */
export const wrappedExpressionOf = ({
  name,
  parts,
}: SyntaxTreeNode): SyntaxTreeNode | undefined => {
  if (name === 'PrefixCast') return parts.at(-1);
  const isWrapper =
    /^(Parenthesized|Instantiation)Expression$/.test(name) ||
    (name === 'PostfixExpression' && parts[1]?.text === '!') ||
    (name === 'BinaryExpression' && /^(as|satisfies)$/.test(parts[1]?.name ?? ''));
  return isWrapper ? parts[0] : undefined;
};

/** Removes the parentheses and type assertions around an expression. */
export const unwrapSyntaxNode = (node: SyntaxTreeNode): SyntaxTreeNode => {
  const inner = wrappedExpressionOf(node);
  return inner ? unwrapSyntaxNode(inner) : node;
};

/** Lists the arguments of a call. A spread is a node of its own, before its operand. */
export const argumentsOf = (call: SyntaxTreeNode): readonly SyntaxTreeNode[] =>
  childOf(call, 'ArgList')?.parts ?? [];

/** Lists the expressions that a function can return. */
export const returnedSyntaxNodesOf = (callee: SyntaxTreeNode): readonly SyntaxTreeNode[] => {
  const body = callee.parts.at(-1);
  if (body?.name !== 'Block') return body ? [body] : [];
  return descendantsOf(body, (each) => !isFunction(each)).flatMap(
    ({ name, parts }) => (name === 'ReturnStatement' && parts[1]) || [],
  );
};

/** Returns the key that a name, string or number spells: `1_000` is "1000". Null for an escape or any other node. */
export const literalKeyOf = (node: SyntaxTreeNode | undefined): string | null => {
  if (node === undefined || node.text.includes('\\')) return null;
  const { name, text } = node;
  if (name === 'PropertyDefinition' || name === 'PropertyName') return text;
  if (name === 'Number') return String(Number(text.replace(/_|n$/g, '')));
  const isString = name === 'String' || (name === 'TemplateString' && node.parts.length === 0);
  return isString ? text.slice(1, -1) : null;
};

/** Returns the key of a property, which may be a computed one. */
export const keyNodeOf = (property: SyntaxTreeNode): SyntaxTreeNode | undefined =>
  property.parts.find(({ name }) => !/^(async|get|set|Star)$/.test(name));
