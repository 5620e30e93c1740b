import { expect, it } from 'vitest';
import { listShortLabels } from './short-labels.ts';

it.each([
  [['ACCEPT (1, A)', 'ACCEPTED (1, A)', 'PREPARE 4']],
  [['ACCEPT (1, A)', 'ACCEPT (2, B)']],
  [['PRE-PREPARE 1', 'PREPARE 1', 'PRECOMMIT 1']],
  [['PUT x=1', 'STORE x=1', 'VALUE x=1']],
  [['RequestVote term 2', 'RequestVote term 3', 'RequestVoteReply 2', 'AppendEntries x=1']],
])('never shortens two of %j to the same text', (labels) => {
  const messages = labels.map((label) => ({ label }));
  const forms = messages.flatMap((message) => listShortLabels(message, messages));
  expect(forms).toEqual([...new Set(forms)]);
  expect(forms).toEqual(expect.arrayContaining(labels));
});

it.each([
  ['vote denied', ['denied']],
  ['vote granted', ['granted']],
  ['AppendEntries x=1', ['Append x=1', 'x=1']],
  ['AppendEntries no-op', ['Append no-op']],
  ['RequestVote term 2', ['RequestVote 2', 'RequestVote']],
  ['reject index 2', ['reject 2', 'reject']],
  ['STORE y=2 (1, n2)', ['STORE y=2', 'y=2']],
  ['PROMISE 4 (2, A)', ['PROMISE 4', 'PROMISE']],
  ['STATE uncertain', []],
  ['2b(0, Aborted)', []],
  ['COMMIT at 218', []],
  ['REJECT 1 < 2', []],
  ['PUT x=a, b', []],
])('shortens %s by whole words, and keeps the word that distinguishes it', (label, forms) => {
  expect(listShortLabels({ label }, [])).toEqual([label, ...forms]);
});

it('tells rival proposals apart by their values', () => {
  const rivals = [
    { label: 'ACCEPT (1, A)', value: 'A' },
    { label: 'ACCEPT (2, B)', value: 'B' },
  ];
  expect(listShortLabels(rivals[1], rivals)).toEqual(['ACCEPT (2, B)', 'ACCEPT B']);
});
