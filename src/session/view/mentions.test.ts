import { expect, it } from 'vitest';
import { scriptedWrites } from '../../scenario/scripted-writes.ts';
import { findMentions } from './mentions.ts';

const known = { nodes: ['n1', 'n2', 'c1'], values: ['attack', 'a', '1'], epochWord: 'term' };
const found = (caption: string) =>
  findMentions(caption, known).map(({ kind, text }) => `${kind} ${text}`);

it('finds nodes, values and epochs without the punctuation after them', () => {
  expect(found('Term 2: n1’s x=9, and c1 reads x=3,4. n2 holds cart={a, b}.')).toEqual([
    'epoch Term 2',
    'node n1',
    'value x=9',
    'node c1',
    'value x=3,4',
    'node n2',
    'value cart={a, b}',
  ]);
});

it('finds a bare value, unless it is an ordinary word or a number', () => {
  expect(found('A general gives a single order, attack, in round 1.')).toEqual(['value attack']);
});

it('ignores nodes that do not exist, and an epoch word without its number', () => {
  expect(found('n12 and n3 start a term 1.5 s later, in a new term.')).toEqual([]);
});

it('finds the chip of a written number that a verdict spells out, unless two keys have it', () => {
  const writes = ['x=1', 'x=2', 'x=3', 'y=3'].map((text) => ({ key: text[0], value: text[2] }));
  const caption = 'A read of x = 1 follows a write of 2 and a write of 3, with W = 2 and x = 1.5.';
  expect(findMentions(caption, { ...known, writes })).toMatchObject([
    { text: 'x = 1', chip: 'x=1' },
    { text: '2', chip: 'x=2' },
  ]);
});

it('finds the whole of a typed value, and no name inside it', () => {
  const script = ['hello', 'hello n1', 'hello n1 again!', '🍵'].map((value) => ({
    intervention: { kind: 'operation', operation: { kind: 'put', key: 'x', value } },
  }));
  const mentions = findMentions('n2 has x=hello n1 again!, x=hello n1, x=🍵 and x=hello now.', {
    ...known,
    writes: scriptedWrites({ script }),
  });
  expect(mentions.map(({ text }) => text)).toEqual([
    'n2',
    'x=hello n1 again!',
    'x=hello n1',
    'x=🍵',
    'x=hello',
  ]);
});

it('does not take a written value for the node of that name', () => {
  const mentions = findMentions('n1 holds x=n2, so the read returned n2.', {
    ...known,
    writes: [{ key: 'x', value: 'n2' }],
  });
  expect(mentions.map(({ kind }) => kind)).toEqual(['node', 'value', 'verbatim']);
});
