import { expect, it } from 'vitest';
import type { Rule } from '../../sim/protocol/paper.ts';
import { describeModifications, rulesSwitchedOff } from './disabled-rules.ts';

const rule = (id: string, title: string): Rule => ({
  id,
  title,
  claim: `${title}.`,
  citation: { paper: 'A paper', section: '1' },
});
const rules = [rule('a', 'Rule A'), rule('b', 'Rule B')];

it('disabled rules are distinguished from enabled ones', () => {
  expect(rulesSwitchedOff(rules, ['b']).map(({ id }) => id)).toEqual(['b']);
  expect(rulesSwitchedOff(rules, undefined)).toEqual([]);
});

it('a protocol without one of its rules is called modified', () => {
  expect(describeModifications({ title: 'Raft', rules }, { rulesOff: ['b', 'a'] })).toBe(
    'modified Raft: Rule A, Rule B off',
  );
  expect(describeModifications({ title: 'Raft', rules }, { rulesOff: [] })).toBeNull();
});
