/** Returns the text of each call of `assign` in some code. A bundler may write `(0, xstate.assign)(…)`. */
const listAssignCalls = (code: string): readonly string[] =>
  [...code.matchAll(/\bassign\)?\(/g)].map(({ 0: opening, index }) => {
    let end = index + opening.length;
    for (let depth = 1; depth > 0 && end < code.length; end++)
      depth += Number(code[end] === '(') - Number(code[end] === ')');
    return code.slice(index, end);
  });

/** Returns whether some code sets a field of this name. Such a field is optional if the initial state lacks it. */
export const isAssigned = (name: string, code: string): boolean => {
  if (!/^\w+$/.test(name)) return false;
  // The compiler's guard closes its parentheses before the dot.
  const assignment = new RegExp(String.raw`\b(?!this\b)\w+\)*\.${name}\s*(?:\?\?|\|\|)?=(?!=)`);
  const key = new RegExp(String.raw`[{,]\s*${name}\s*[:,}]`);
  return assignment.test(code) || listAssignCalls(code).some((call) => key.test(call));
};
