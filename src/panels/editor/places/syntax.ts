/* The editor's syntax tree as plain objects, which unlike Lezer's own nodes can be compared and used as keys. */
import { typescriptLanguage } from '@codemirror/lang-javascript';
import type { Range } from './types.ts';

/** A node of the tree. `name` is Lezer's, such as `ObjectExpression` or `(`. */
export interface Syntax extends Range {
  readonly name: string;
  readonly text: string;
  readonly parent: Syntax | null;
  /** All child nodes, including punctuation and comments. */
  readonly children: readonly Syntax[];
  /** The child nodes without punctuation and comments. A syntax error counts as a part. */
  readonly parts: readonly Syntax[];
}

const ERROR = '⚠';

/** Parses TypeScript, and lists all nodes in document order. The first is the root. */
export const parse = (source: string): readonly Syntax[] => {
  const nodes: Syntax[] = [];
  const open: (Syntax & { children: Syntax[]; parts: Syntax[] })[] = [];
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
  return hidesCode ? parse('') : nodes;
};

/** Returns whether a node is a comment. */
export const isComment = ({ name }: Syntax): boolean => /^(Line|Block)Comment$/.test(name);

/** Returns whether the parser has failed directly inside a node, so that its parts may be misread. */
export const hasError = ({ parts }: Syntax): boolean => parts.some(({ name }) => name === ERROR);

/** Returns a node's first child of a kind. */
export const childOf = (node: Syntax | null, name: string): Syntax | undefined =>
  node?.children.find((each) => each.name === name);

/** Returns the part that follows a node, or with an offset of -1 the one before it. */
export const siblingOf = (node: Syntax, offset = 1): Syntax | undefined =>
  node.parent?.parts[node.parent.parts.indexOf(node) + offset];

/** Returns a node or its nearest ancestor that passes a test. */
export const closest = (node: Syntax | null, test: (each: Syntax) => boolean): Syntax | null => {
  let current = node;
  while (current !== null && !test(current)) current = current.parent;
  return current;
};

/** Lists the nodes inside a node, in document order. It does not look into those that fail `enters`. */
export const descendantsOf = (
  node: Syntax,
  enters: (each: Syntax) => boolean = () => true,
): readonly Syntax[] => {
  const found: Syntax[] = [];
  const pending = node.children.toReversed();
  for (let each = pending.pop(); each; each = pending.pop()) {
    found.push(each);
    if (enters(each)) pending.push(...each.children.toReversed());
  }
  return found;
};

/** Returns whether a node is a function of any form, which includes a method. */
export const isFunction = (node: Syntax): boolean => childOf(node, 'ParamList') !== undefined;

/**
 * If a node only wraps another expression, as `(x)`, `x!`, `x<T>`, `<T>x` and `x as T` wrap `x`, returns that
 * expression.
 */
export const wrappedBy = ({ name, parts }: Syntax): Syntax | undefined => {
  if (name === 'PrefixCast') return parts.at(-1);
  const isWrapper =
    /^(Parenthesized|Instantiation)Expression$/.test(name) ||
    (name === 'PostfixExpression' && parts[1]?.text === '!') ||
    (name === 'BinaryExpression' && /^(as|satisfies)$/.test(parts[1]?.name ?? ''));
  return isWrapper ? parts[0] : undefined;
};

/** Removes the parentheses and type assertions around an expression. */
export const unwrap = (node: Syntax): Syntax => {
  const inner = wrappedBy(node);
  return inner ? unwrap(inner) : node;
};

/** Lists the arguments of a call. A spread is a node of its own, before its operand. */
export const argumentsOf = (call: Syntax): readonly Syntax[] =>
  childOf(call, 'ArgList')?.parts ?? [];

/** Lists the expressions that a function can return. */
export const resultsOf = (callee: Syntax): readonly Syntax[] => {
  const body = callee.parts.at(-1);
  if (body?.name !== 'Block') return body ? [body] : [];
  return descendantsOf(body, (each) => !isFunction(each)).flatMap(
    ({ name, parts }) => (name === 'ReturnStatement' && parts[1]) || [],
  );
};

/** Returns the key that a name, string or number spells: `1_000` is "1000". Null for an escape or any other node. */
export const literalKeyOf = (node: Syntax | undefined): string | null => {
  if (node === undefined || node.text.includes('\\')) return null;
  const { name, text } = node;
  if (name === 'PropertyDefinition' || name === 'PropertyName') return text;
  if (name === 'Number') return String(Number(text.replace(/_|n$/g, '')));
  const isString = name === 'String' || (name === 'TemplateString' && node.parts.length === 0);
  return isString ? text.slice(1, -1) : null;
};

/** Returns the key of a property, which may be a computed one. */
export const keyNodeOf = (property: Syntax): Syntax | undefined =>
  property.parts.find(({ name }) => !/^(async|get|set|Star)$/.test(name));
