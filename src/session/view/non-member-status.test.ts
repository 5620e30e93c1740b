import { expect, it } from 'vitest';
import { nonMemberStatusOf } from './membership.ts';

it.each([
  ['n3', 'removed', { 'n1 n2': 'ok' }],
  ['n4', 'joining', { 'n1 n2 n3 n4': 'unknown' }],
  ['n4', 'joining', { 'n1 n2 n3 n4': 'unknown', 'n2 n3': 'ok' }],
  ['n4', 'removed', { 'n1 n2 n3 n4': 'ok', 'n1 n2 n3': 'ok' }],
  ['n3', 'joining', { 'n1 n2': 'ok', 'n1 n2 n3': 'unknown' }],
  ['n3', 'removed', { 'n1 n2': 'ok', 'n1 n2 n3': 'fail' }],
])('calls %s %s after %j', (id, standing, changes) => {
  const operations = Object.entries(changes).map(([members, outcome]) => ({
    operation: {
      kind: 'administer',
      action: { kind: 'changeMembers', members: members.split(' ') },
    },
    outcome,
  }));
  expect(
    nonMemberStatusOf({ operations, scenario: { nodes: 5, parameters: { founders: 3 } } }, id),
  ).toBe(standing);
});
