import { catalogue } from 'virtual:catalogue';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { defineProtocol, setup } from '../../../kit/index.ts';
import { generalTerms } from '../../../protocols/general-terms.ts';
import { listEntries } from '../../../scenario/glossary-entries.ts';
import { indexGlossaryTerms, splitAtGlossaryTerms } from './find-terms.ts';
import { listTermsFor, termIndexOf } from './protocol-terms.ts';

const termsOf = (protocol: string) => indexGlossaryTerms(listTermsFor(protocol));

it.each([
  ['raft', 'A term, a view and a promise.', ['raft/Term']],
  ['pbft', 'A term, a view and a promise.', ['pbft/View']],
  ['multi-paxos', 'A term, a view and a promise.', ['paxos/Promise']],
  ['byzantine-generals', 'A majority.', ['byzantine-generals/Majority value']],
  ['not-in-the-library', 'Two majorities.', ['Majority']],
  ['raft', 'The leader’s election timeout.', ['raft/Leader', 'raft/Election timeout']],
  ['pbft', 'In this view, change nothing in that view.', ['pbft/View']],
  ['pbft', 'PRE-PREPAREs, and no pre-commit.', ['pbft/Pre-prepare']],
  [
    'nakamoto',
    'A 51% attack causes reorganizations.',
    ['nakamoto/51% attack', 'nakamoto/Reorganisation'],
  ],
])('finds the terms of %s in "%s"', (protocol, text, ids) => {
  expect(
    splitAtGlossaryTerms(text, termsOf(protocol)).flatMap(({ entry }) => entry?.id ?? []),
  ).toEqual(ids);
});

it('never changes the text', () => {
  const terms = termsOf('raft');
  const part = fc.oneof(
    fc.constantFrom('leader', 'election', ' ', '-'),
    fc.string({ unit: 'grapheme' }),
  );
  fc.assert(
    fc.property(fc.array(part), (parts) => {
      const segments = splitAtGlossaryTerms(parts.join(''), terms);
      expect(segments.map(({ text }) => text).join('')).toBe(parts.join(''));
    }),
  );
});

it('lists every term once', () => {
  const own = catalogue.flatMap(({ glossary }) => glossary?.terms ?? []);
  expect(new Set(listEntries(catalogue).map(({ id }) => id)).size).toBe(
    generalTerms.length + own.length,
  );
});

it('does not take the name of a user’s message or state for a term', () => {
  const machine = setup({}).createMachine({
    initial: 'quorum',
    states: { quorum: { on: { election: {} } } },
  });
  const text = 'After a partition, n3 stays in “quorum”, waiting for election.';
  const linked = (terms: ReturnType<typeof termsOf>) =>
    splitAtGlossaryTerms(text, terms).flatMap(({ entry, text }) => (entry ? text : []));
  expect(linked(termsOf('mine'))).toEqual(['partition', 'quorum', 'election']);
  expect(linked(termIndexOf(defineProtocol({ id: 'mine', machine })))).toEqual(['partition']);
});
