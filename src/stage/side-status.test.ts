import { expect, it } from 'vitest';
import { sideStatus } from './stage-view.ts';

const describePart = (live, total) => ({ text: '', brief: `${live} of ${total}`, able: true });

it.each([
  ['a user’s side', {}, ['n1'], '1 of 3 on this side'],
  ['a user’s whole cluster', {}, ['n1', 'n2', 'n3'], '3 of 3 running'],
  ['a built-in protocol’s side', { builtInId: 'gossip' }, ['n1'], '1 of 3 running'],
  ['a lab’s side', { submission: {} }, ['n1'], '1 of 3 running'],
])('counts the servers of %s', (_, protocol, servers, sentence) => {
  const status = sideStatus({ servers }, 3, () => ({}), { ...protocol, describePart });
  expect(status.sentence).toBe(sentence);
});
