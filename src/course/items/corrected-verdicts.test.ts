import { expect, it } from 'vitest';
import { asJudgedBy, findCorrection } from './corrected-verdicts.ts';

const [builtIn, users] = [{ builtInId: 'raft' }, {}];

it('knows that Durability was corrected after 2.0.0 only in a user’s protocol', () => {
  expect(findCorrection(builtIn, 'no-lost-writes', '2.0.0')).toBeUndefined();
  expect(findCorrection(builtIn, 'no-lost-writes', '1.7.0')).toBe('1.8.0');
  expect(findCorrection(users, 'no-lost-writes', '2.0.0')).toBe('2.1.0');
  expect(findCorrection(users, 'no-lost-writes', '2.1.0')).toBeUndefined();
  expect(asJudgedBy(users, '2.0.0')).toBeUndefined();
});
