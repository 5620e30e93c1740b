import { expect, it } from 'vitest';
import { comparePairTotals } from '../../narration/pairs/totals.ts';
import { openFreePlayForPair } from './testing/open-pair.ts';

const lostWritesOf = ({ runs }) =>
  comparePairTotals(runs())
    .find(({ title }) => title.startsWith('Acknowledged writes'))
    .cells.map(({ text }) => text);

it.each([
  ['crdt', {}],
  ['multi-master', { masters: 'all' }],
  ['dynamo', { versions: 'lww' }],
  ['session-guarantees', {}],
  ['partial-replication', {}],
  ['gossip', {}],
])(
  'counts no loss in %s when a client replaces its own write at another server',
  async (id, parameters) => {
    const pair = await openFreePlayForPair(id, { parameters });
    await pair.compare(id);
    const write = (value, to) =>
      pair.first.intervene({
        kind: 'operation',
        client: 'c1',
        to,
        operation: { kind: 'put', key: 'x', value },
      });
    // The second server has not seen the first write, so the two conflict.
    for (const to of ['n2', 'n3']) pair.first.intervene({ kind: 'cut', from: 'n1', to });
    write('1', 'n1');
    pair.wait(100);
    write('2', 'n3');
    pair.wait(100);
    pair.first.intervene({ kind: 'heal' });
    pair.wait(4_000);
    expect(lostWritesOf(pair)[0]).toMatch(/^0 of [12]$/);
    expect(pair.rows().find(({ title }) => title === 'c1 writes x=1').cells[0].detail).toMatch(
      /overwritten|took effect/,
    );
  },
);

it.each([
  ['crdt', 'multi-master', ['0 of 3', '1 of 3']],
  ['multi-master', 'crdt', ['1 of 3', '0 of 3']],
])(
  'names the register of a CRDT that loses a write, and offers one that merges (%s, %s)',
  async (id, other, lost) => {
    const pair = await openFreePlayForPair(id);
    await pair.compare(other, other === 'crdt' ? {} : { masters: 'all' });
    const captions = Array.from({ length: 7 }, () => pair.follow() && pair.caption());
    expect(lostWritesOf(pair)).toEqual(['1 of 3', '1 of 3']);
    expect(captions.join(' ')).toMatch(/last-writer-wins/i);
    expect(pair.follow()).toBe('Keep both writes');
    expect(lostWritesOf(pair)).toEqual(lost);
    expect(pair.caption()).toContain('The CRDT with a multi-value register returns both');
  },
);

it('leaves the totals on data out of an election’s pair', async () => {
  const pair = await openFreePlayForPair('leader-election');
  await pair.compare('leader-election');
  pair.follow();
  expect(comparePairTotals(pair.runs()).map(({ title }) => title)).toEqual(['Requests served']);
});
