import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';

/** A program with one small change. */
export interface LabMutant {
  /** The line and the change, as in `12: a < b → a <= b`. It is unique among a program's mutants. */
  readonly id: string;
  readonly source: string;
}

type TextOf = (node: AnyNode) => string;

/** A passage and its replacement. */
type Change = readonly [node: AnyNode, replacement: string];

const OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<='],
  '<=': ['<'],
  '>': ['>=', '!=='],
  '>=': ['>', '==='],
  '===': ['>=', '<='],
  '!==': ['>', '<'],
  '+': ['-'],
  '-': ['+'],
};

const isNumeric = (node: AnyNode, text: TextOf): boolean => !/'|null|role|from\b/.test(text(node));

const isDurableList = (node: AnyNode): boolean =>
  node.type === 'Property' && node.key.type === 'Identifier' && node.key.name === 'durable';

/** Returns the changes of one construct. They imitate slips: a wrong bound, a missing guard, a forgotten line. */
const changesOf = (node: AnyNode, text: TextOf): readonly Change[] => {
  switch (node.type) {
    case 'BinaryExpression': {
      const { left, operator, right } = node;
      const others = isNumeric(node, text) ? (OPERATORS[operator] ?? []) : [];
      // The operands are written as they were, with any parentheses.
      const between = text({ ...node, start: left.end, end: right.start });
      const rewrite = (other: string): string =>
        text({ ...node, end: left.end }) +
        between.replace(operator, other) +
        text({ ...node, start: right.start });
      const isOffset = '+-'.includes(operator) && text(right) === '1';
      return [...others.map(rewrite), ...(isOffset ? [text(left)] : [])].map((each) => [
        node,
        each,
      ]);
    }
    case 'LogicalExpression':
      return [node.left, node.right].map((operand) => [node, `(${text(operand)})`]);
    case 'IfStatement':
    case 'ConditionalExpression':
      return ['true', 'false'].map((constant) => [node.test, constant]);
    case 'ExpressionStatement':
      return [[node, ';']];
    case 'CallExpression':
      return /^Math\.(max|min)$/.test(text(node.callee))
        ? node.arguments.map((argument) => [node, `(${text(argument)})`])
        : [];
    case 'Property': {
      if (isDurableList(node) && node.value.type === 'ArrayExpression') {
        const names = node.value.elements.map((each) => (each ? text(each) : ''));
        return names.map((name) => [node.value, `[${names.filter((each) => each !== name)}]`]);
      }
      return [];
    }
    default:
      return [];
  }
};

/** Leaves out each field of `Object.assign(state, { … })`. */
const resetsOf = (node: AnyNode, text: TextOf): readonly Change[] => {
  if (node.type !== 'CallExpression' || text(node.callee) !== 'Object.assign') return [];
  const [, fields] = node.arguments;
  return fields?.type === 'ObjectExpression'
    ? fields.properties.map((each) => [each, '...{}'])
    : [];
};

const SHOWN_CHARACTERS = 60;

const shorten = (code: string): string => {
  const line = code.replace(/\s+/g, ' ');
  return line.length > SHOWN_CHARACTERS ? `${line.slice(0, SHOWN_CHARACTERS)}…` : line;
};

/** Returns every mutant of a JavaScript module, in the order of the text. */
export const mutantsOf = (source: string): readonly LabMutant[] => {
  const text: TextOf = ({ end, start }) => source.slice(start, end);
  const changes: Change[] = [];
  full(parse(source, { ecmaVersion: 2023, sourceType: 'module' }), (node) => {
    changes.push(...changesOf(node as AnyNode, text), ...resetsOf(node as AnyNode, text));
  });
  const mutants = new Map<string, LabMutant>();
  for (const [node, replacement] of changes.toSorted(([one], [other]) => one.start - other.start)) {
    const before = source.slice(0, node.start);
    let id = `${before.split('\n').length}: ${shorten(text(node))} → ${shorten(replacement)}`;
    while (mutants.has(id)) id += '′';
    mutants.set(id, { id, source: before + replacement + source.slice(node.end) });
  }
  return [...mutants.values()];
};
