import { expect, test } from 'vitest';
import { type ComparableDesign, listComparableDesigns } from '../../narration/pairs.ts';
import { STORES } from '../../scenario/pairable.ts';
import { secondClusterOf } from '../branches/branches.ts';
import { openFreePlayForPair, type TestPair } from './testing/open-pair.ts';

const SUGGESTIONS_PER_ROUND = 7;

const open = async (
  id: string,
  other: string,
  parameters?: ComparableDesign['parameters'],
): Promise<TestPair> => {
  const pair = await openFreePlayForPair(id);
  const { stores, suggested } = listComparableDesigns(pair.first.playback.theRun());
  await pair.compare(
    other,
    parameters ?? [...stores, ...suggested].find(({ protocol }) => protocol === other)?.parameters,
  );
  return pair;
};

test.each([...STORES, 'two-phase-commit', 'three-phase-commit', 'paxos-commit'])(
  'the suggested actions tell %s from each suggested partner',
  async (id) => {
    const { stores, suggested } = listComparableDesigns(
      (await openFreePlayForPair(id)).first.playback.theRun(),
    );
    const titles = [...suggested, ...stores].map(({ title }) => title);
    expect(new Set(titles).size).toBe(titles.length);
    expect(suggested.length).toBeGreaterThan(1);
    for (const { parameters = {}, protocol, title } of suggested) {
      const { follow, rows } = await open(id, protocol, parameters);
      const hasDifference = (): boolean => rows().some(({ differs }) => differs);
      for (let step = 0; step < SUGGESTIONS_PER_ROUND && !hasDifference(); step++) follow();
      expect(hasDifference(), title).toBe(true);
      expect(
        rows().flatMap(({ cells }) => cells),
        title,
      ).not.toContain(null);
    }
  },
);

test.each([
  ['raft', 'multi-master', true],
  ['raft', 'primary-backup', true],
  ['raft', 'zab', true],
  ['multi-paxos', 'dynamo', true],
  ['zab', 'abd', true],
  ['gossip', 'pbft', true],
  ['zab', 'viewstamped-replication', false],
])('%s and %s give the same results in either order', async (one, other, sharesNames) => {
  const columnsOf = ({ first, follow, rows, wait }: TestPair) => {
    const { opposite = [] } = secondClusterOf(first.treeNow()) ?? {};
    expect(opposite.every((id, index) => id === `n${index + 1}`)).toBe(sharesNames);
    follow();
    follow();
    // The heal comes after Raft's own clients would have given up, and before most others.
    first.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: 'tea' },
    });
    wait(1_200);
    first.intervene({ kind: 'heal' });
    wait(2_000);
    return [0, 1].map((side) => rows().map(({ cells }) => cells[side]?.answer));
  };
  expect(columnsOf(await open(one, other))).toEqual(columnsOf(await open(other, one)).toReversed());
});
