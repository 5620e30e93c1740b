import jsep from 'jsep';
import { type CharacterSpan, FORMULA_LIMITS } from '../../sim/changes/blank.ts';
import { FormulaError } from './formula-error.ts';
import type { FormulaToken } from './tokens.ts';

/** A name or number, or else an operator, function or bracket with its operands. */
export interface Expression extends CharacterSpan {
  readonly name: string;
  readonly operands: readonly Expression[];
}

/** For each sign, one of jsep's with the right precedence. Registering new ones would change jsep globally. */
const INFIX: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...'<>+-*/%,.'].map((sign) => [sign, sign])),
  ...Object.fromEntries([
    ['then', '?'],
    ['else', ':'],
  ]),
  or: '||',
  and: '&&',
  '=': '==',
  '≠': '==',
  '∈': '==',
  '∉': '==',
  '≤': '<',
  '≥': '<',
  '//': '/',
};

const CLOSERS: Readonly<Record<string, string>> = {
  '(': ')',
  '[': ']',
  '{': '}',
  '⌊': '⌋',
  '⌈': '⌉',
  '|': '|',
};

/** The tokens in JavaScript's syntax. jsep reports no positions, so an operand is named after its token's index. */
interface Translation {
  readonly pieces: readonly string[];
  /** The index of each opening bracket's partner. */
  readonly partners: ReadonlyMap<number, number>;
}

/** Translates a token where a value must start. A bracket becomes a call, which keeps its position. */
const translatePrefix = (token: FormulaToken, index: number, previous = '('): string => {
  const { isSign, text } = token;
  const startsFormula = /^(?:[(,[]|if|then|else)$/.test(previous);
  if (!isSign) return `t${index}`;
  if (text in CLOSERS) return `t${index}(`;
  if (text === '-') return text;
  if (text === 'if' && startsFormula) return '';
  // As in mathematics, `not a = b` negates the comparison. JavaScript's `&` has that precedence.
  if (text === 'not' && (startsFormula || /^(?:and|or)$/.test(previous))) return `t${index} &`;
  throw new FormulaError(
    token,
    text === 'if' || text === 'not'
      ? `Put parentheses around "${text}" and what belongs to it.`
      : `A value is missing before "${text}".`,
  );
};

/** Translates a token that follows a value, and that closes no bracket. */
const translateInfix = (token: FormulaToken, previous: FormulaToken | undefined): string => {
  const { isSign, text } = token;
  if ((text === '(' || text === '[') && !previous?.isSign) return text;
  const infix = isSign ? INFIX[text] : undefined;
  if (infix !== undefined) return infix;
  throw new FormulaError(
    token,
    /^[)\]}⌋⌉]$/.test(text)
      ? `This "${text}" matches no opening bracket.`
      : `An operator such as "and", "=" or "*" is missing before "${text}".`,
  );
};

/** Also reports missing operands, operators and brackets, several of which jsep would accept. */
const translate = (tokens: readonly FormulaToken[]): Translation => {
  const open: { readonly token: FormulaToken; readonly index: number; readonly closer: string }[] =
    [];
  const partners = new Map<number, number>();
  let needsValue = true;
  const pieces = tokens.map((token, index) => {
    const opener = open.at(-1);
    if (!needsValue && opener && CLOSERS[opener.token.text] === token.text) {
      partners.set(opener.index, index);
      open.pop();
      return opener.closer;
    }
    if (token.text === ',' && !opener)
      throw new FormulaError(
        token,
        'Join conditions with "and" or "or", and put a pair in parentheses.',
      );
    const previous = tokens[index - 1];
    const piece = needsValue
      ? translatePrefix(token, index, previous?.text)
      : translateInfix(token, previous);
    if (/[([]$/.test(piece)) open.push({ token, index, closer: piece === '[' ? ']' : ')' });
    if (open.length > FORMULA_LIMITS.depth)
      throw new FormulaError(token, `Brackets can be nested at most ${FORMULA_LIMITS.depth} deep.`);
    needsValue = token.isSign;
    return piece;
  });
  const [last, unclosed] = [tokens.at(-1), open.at(-1)?.token];
  if (last === undefined) throw new FormulaError({ start: 0, end: 0 }, 'The formula is empty.');
  if (needsValue) throw new FormulaError(last, `A value is missing after "${last.text}".`);
  if (unclosed)
    throw new FormulaError(
      unclosed,
      `This "${unclosed.text}" needs a closing "${CLOSERS[unclosed.text]}".`,
    );
  return { pieces, partners };
};

/** Converts jsep's tree, restoring the tokens' names and positions. */
const restore = (
  root: jsep.Expression,
  tokens: readonly FormulaToken[],
  { partners }: Translation,
): Expression => {
  const tokenAt = (index = 0): FormulaToken => tokens[index] as FormulaToken; // every index comes from the list
  const firstOf = (span: CharacterSpan): number =>
    tokens.findIndex(({ start }) => start === span.start);
  const after = (span: CharacterSpan): number =>
    tokens.findIndex(({ end }) => end === span.end) + 1;
  const join = (
    name: string,
    { start }: CharacterSpan,
    { end }: CharacterSpan,
    operands: readonly Expression[],
  ) => ({
    name,
    start,
    end,
    operands,
  });

  const convert = (given: jsep.Expression): Expression => {
    const node = given as jsep.CoreExpression;
    switch (node.type) {
      case 'UnaryExpression': {
        const operand = convert(node.argument);
        return join('-', tokenAt(firstOf(operand) - 1), operand, [operand]);
      }
      case 'BinaryExpression': {
        const [left, right] = [convert(node.left), convert(node.right)];
        if (node.operator === '&') return join('not', left, right, [right]);
        return join(tokenAt(after(left)).text, left, right, [left, right]);
      }
      case 'ConditionalExpression': {
        const [test, last] = [convert(node.test), convert(node.alternate)];
        return join('if', test, last, [test, convert(node.consequent), last]);
      }
      case 'CallExpression': {
        const callee = convert(node.callee);
        const closer = tokenAt(partners.get(firstOf(callee)) ?? partners.get(after(callee)));
        return join(callee.name, callee, closer, [
          ...callee.operands,
          ...node.arguments.map(convert),
        ]);
      }
      case 'MemberExpression': {
        const [object, key] = [convert(node.object), convert(node.property)];
        return node.computed
          ? join(`${object.name}[i]`, object, tokenAt(after(key)), [key])
          : join(`${object.name}.${key.name.toLowerCase()}`, object, key, object.operands);
      }
      default: {
        const token = tokenAt(Number(String(node['name']).slice(1)));
        return join(token.text, token, token, []);
      }
    }
  };
  return convert(root);
};

/** Parses a formula's tokens, or throws a FormulaError. */
export const parseFormula = (typed: readonly FormulaToken[]): Expression => {
  // A condition is often copied from a listing with the words around it.
  const isWrapped = typed[0]?.text === 'if' && typed.at(-1)?.text === 'then';
  const tokens = isWrapped ? typed.slice(0, -1) : typed;
  const translation = translate(tokens);
  const { pieces } = translation;
  let tree: jsep.Expression;
  try {
    tree = jsep(pieces.join(' '));
  } catch (error) {
    const { index }: { index: number } = Object(error);
    const read = tokens.filter((_, count) => pieces.slice(0, count).join(' ').length <= index);
    const choice = read.findLast(({ text }) => text === 'then' || text === 'else');
    if (choice) throw new FormulaError(choice, 'Write a choice as "if … then … else …".');
    const last = read.at(-1) as FormulaToken; // the first token always passes the filter
    throw new FormulaError(last, `"${last.text}" is not expected here.`);
  }
  return restore(tree, tokens, translation);
};
