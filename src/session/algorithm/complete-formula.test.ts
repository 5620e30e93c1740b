import { expect, it } from 'vitest';
import { completeFormula, insertNameInFormula } from './complete-formula.ts';

const variables = ['n', 'term', 'currentTerm', 'commitIndex', 'last index', 'log[i].term'].map(
  (name) => ({ name, description: '' }),
);

/** Returns the texts that the completions give. `^` is the caret. */
const complete = (marked: string): string[] => {
  const text = marked.replace('^', '');
  return completeFormula({ variables }, text, marked.indexOf('^')).map(
    (each) => insertNameInFormula(text, each, each.name).text,
  );
};

it.each([
  ['term >= c^', ['term >= currentTerm', 'term >= commitIndex', 'term >= ceil']],
  ['CUR^ > 1', ['currentTerm > 1']],
  ['1 + last i^', ['1 + last index']],
  ['log[com^].term', ['log[commitIndex].term']],
  ['n^', ['n', 'not']],
  ['term^', []],
  ['te^rm', []],
  ['log[1].t^', []],
  ['term > ^', []],
])('completes %s', (marked, expected) => expect(complete(marked)).toEqual(expected));

it('keeps an inserted name apart from its neighbours, and selects its index', () => {
  expect(insertNameInFormula('not', { start: 3, end: 3 }, 'log[i].term')).toEqual({
    text: 'not log[i].term',
    start: 8,
    end: 9,
  });
});
