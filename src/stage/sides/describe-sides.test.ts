import { expect, it } from 'vitest';
import { describePartitionSides } from './describe-sides.ts';

const side = (servers: string[], clients: string[]) => ({
  part: { servers, clients },
  sentence: 'can commit',
  brief: '',
  able: true,
});
const sides = [side(['n1', 'n2'], ['c1']), side([], ['c2'])];

it('names no side in a connected network', () => {
  expect(describePartitionSides(sides.slice(0, 1), false).size).toBe(0);
});

it('says what a side can do, unless that could answer a question', () => {
  expect(describePartitionSides(sides, false).get('c1')).toBe(
    'On the side of n1, n2 (can commit).',
  );
  expect(describePartitionSides(sides, true).get('c1')).toBe('On the side of n1, n2.');
});

it('says that a client reaches no server', () => {
  expect(describePartitionSides(sides, false).get('c2')).toBe('Cut off from every server.');
});
