import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { FormulaType } from '../../sim/changes/blank.ts';
import { compileFormula } from './formula.ts';
import { FormulaError } from './formula-error.ts';
import type { FormulaVariableReader } from './operators.ts';
import { substitute } from './substitute.ts';
import type { FormulaValue } from './values.ts';

const scope: Record<string, [FormulaType, FormulaValue]> = {
  term: ['number', 2],
  currentTerm: ['number', 3],
  'last index': ['number', 2],
  'matchIndex[f]': ['number', 1],
  'log[i].term': ['number', null],
  last: [{ tuple: ['number', 'number'] }, [3, 2]],
  votedFor: ['server', null],
  leader: ['server', 'n10'],
  role: [{ words: ['follower', 'leader'] }, 'leader'],
  votes: [{ setOf: 'server' }, ['n2', 'n1']],
};
const variables = Object.entries(scope).map(([name, [type]]) => ({
  name,
  type,
  description: '',
  aliases: [],
}));
const read: FormulaVariableReader = (name, index) =>
  index === undefined ? scope[name]![1] : ([0, 1, 3][Number(index)] ?? null);
const compile = (text: string, type: FormulaType = 'condition') =>
  compileFormula(text, { type, variables });

const problemOf = (text: string) => {
  try {
    const formula = compile(text);
    substitute(formula, read);
    formula.evaluate(read);
    return null;
  } catch (error) {
    if (error instanceof FormulaError) return error.problem;
    throw error;
  }
};

it.each([
  'term = 2 and term == 2 && term === 2 ∧ term is 2',
  'term ≠ 3 AND term != 3 and term <> 3 and term /= 3',
  'term ≥ 2 /\\ term >= 2 & term ⩽ 2 and term =< 2',
  '$term \\leq currentTerm \\land \\neg false$',
  '\u200b𝑡𝑒𝑟𝑚\u00a0＝\u2009current_term − 2 – -1\n',
  'false or false || false ∨ true',
  'not term = 3 and !(term > 2) and ¬false',
  'not true or true',
  'true or true and false',
  '1 + 2 * 3 - 4 - 1 = 2',
  '5 / 2 = 2.5 and 5 // 2 = 2 and -1 mod 3 = 2',
  '⌊5 / 2⌋ + ⌈5 / 2⌉ = Math.floor(5.5)',
  'lastIndex = last index and matchIndex = matchIndex [f]',
  'log[last index − 1].term = 1 and log[9].Term = nil and log[9].term < 0',
  '(term, 9) < last and (3, 3) > last and max(last, (1, 9)) = last',
  'votedFor ∈ {none, n1} and leader not in votes',
  'votedFor in [none, n1] and leader not in (n1, n2)',
  '|votes| = 2 and votes > 1 and len(votes) = term',
  'false |||votes| = 2',
  'votes = {n1, n2} and votes ≠ ∅ and |{n1, n1}| = 1',
  'role = "leader" and role ∈ {leader} and leader > n9',
  '(if term > 2 then 1 else if term = 2 then 5 else 0) = (true ? 5 : 0)',
  'if term < currentTerm',
  'if term < currentTerm then',
])('finds that %s is true, and that its negation is false', (text) => {
  expect(compile(text).evaluate(read)).toBe(true);
  expect(compile(`not (${text.replace(/ then$/, '')})`).evaluate(read)).toBe(false);
});

it.each([
  ['', '', 'empty'],
  ['term ≥ curentTerm', 'curentTerm', 'Did you mean "currentTerm"'],
  ['\u200b𝑡𝑒𝑟𝑚 >=', '>=', 'missing after'],
  ['term 2', '2', 'operator'],
  ['(term > 2', '(', 'closing'],
  ['term > 2)', ')', 'no opening'],
  ['term => 2', '=>', '">="'],
  ['term := 2', ':=', 'cannot assign'],
  ['true; false', ';', 'cannot contain'],
  ['(term + 1)', '(term + 1)', 'is a number, but a condition'],
  ['term > votedFor', 'votedFor', 'is a server, but a number'],
  ['1 < term < 3', '1 < term < 3', 'two values at a time'],
  ['if true then false', 'then', 'else'],
  ['min(term) > 1', 'min(term)', 'at least two'],
  ['term(2) > 1', 'term(2)', 'not a function'],
  ['term.constructor', 'term.constructor', 'Unknown name'],
  ['toString(1)', 'toString(1)', 'Unknown name'],
  ['1 / (term - 2) > 0', '1 / (term - 2)', 'divides by zero'],
  [`${'('.repeat(11)}true${')'.repeat(11)}`, '(', 'at most 10'],
  [`${' '.repeat(200)}true`, 'true', 'at most 200'],
])('explains the mistake in %s at its place', (text, place, words) => {
  const { end, message, start } = problemOf(text)!;
  expect(message).toContain(words);
  expect(text.slice(start, end)).toBe(place);
});

it.each([
  ['term ≥ currentTerm', '2 ≥ 3'],
  ['|votes| > votes / 2', '2 > 2 / 2'],
  ['log[term - 1].term = 1 or votedFor ∈ votes', '1 = 1 or none ∈ {n2, n1}'],
  ['role ≠ follower and last > (term, 0)', 'leader ≠ follower and (3, 2) > (2, 0)'],
  ['not role = leader', 'not leader = leader'],
])('writes %s with its values', (text, expected) => {
  expect(substitute(compile(text), read)).toBe(expected);
});

it('accepts any sequence of tokens or explains it within its text', () => {
  const pieces =
    'term term votes last log[ ].term max( 0 true none role ( ) ( ) [ ] { } | , . - / = < in and not if then else'.split(
      ' ',
    );
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 7 }), (parts) => {
      const text = parts.join(' ');
      const problem = problemOf(text);
      return problem === null || (problem.start < problem.end && problem.end <= text.length);
    }),
    { seed: 1, numRuns: 2_000 },
  );
});
