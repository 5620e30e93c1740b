import { expect, it } from 'vitest';
import { distinctFormsOf } from './place-messages.ts';

it.each([
  [['ACCEPT (1, A)', 'ACCEPTED (1, A)', 'PREPARE 4']],
  [['PRE-PREPARE 1', 'PREPARE 1', 'PRECOMMIT 1']],
  [['PUT x=1', 'STORE x=1', 'VALUE x=1']],
  [['RequestVote 2', 'RequestVoteReply 2', 'AppendEntries x=1']],
])('never shortens two of %j to the same text', (labels) => {
  const forms = labels.flatMap((label) => [...new Set(distinctFormsOf(label, labels))]);
  expect(forms).toEqual([...new Set(forms)]);
  expect(forms).toEqual(expect.arrayContaining(labels));
});

it('shortens a name that nothing else resembles', () => {
  expect(distinctFormsOf('PREPARE 4', ['PREPARE 4', 'PREPARE 1', 'ACCEPT (1, A)'])).toContain(
    'PRE… 4',
  );
});
