import { type Formula, type FormulaSignature, findVariable, tokensOf } from './formula.ts';
import { type FormulaValue, memberTypeOf } from './values.ts';

const serversUpTo = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `n${index + 1}`);

const formatCounts = (counts: readonly number[], size: number): string => {
  const [first] = counts;
  if (first === undefined) return `Never true, even with ${size} of ${size}.`;
  if (counts.length > size) return `Always true, even with 0 of ${size}.`;
  if (first === size) return `True only with ${size} of ${size}.`;
  if (first + counts.length > size) return `True from ${first} of ${size}.`;
  return `True only with ${counts.join(' or ')} of ${size}.`;
};

/** Evaluates a quorum's formula for each count of `size` servers, and says when it holds. The signature's first set is the one counted. */
export const describeThreshold = (
  formula: Formula,
  signature: FormulaSignature,
  size: number,
): string => {
  const counted = signature.variables.find(({ type }) => memberTypeOf(type) !== null);
  const whole = findVariable(signature, 'servers');
  const others = new Set(
    tokensOf(formula.text, signature).flatMap(({ text }) => (/^n\d+$/.test(text) ? text : [])),
  );
  const read = (name: string, count: number): FormulaValue => {
    if (name === counted?.name) return serversUpTo(count);
    if (name === whole?.name) return whole.type === 'number' ? size : serversUpTo(size);
    if (name === findVariable(signature, 'majority')?.name) return Math.floor(size / 2) + 1;
    others.add(name);
    return null;
  };
  const counts = [...Array(size + 1).keys()].filter((count) =>
    formula.evaluate((name) => read(name, count)),
  );
  return others.size > 0
    ? `No fixed threshold: it depends on ${[...others].join(' and ')}.`
    : formatCounts(counts, size);
};
