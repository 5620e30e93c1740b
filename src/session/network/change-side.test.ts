import { expect, it } from 'vitest';
import { clusterMembersOf, connectedComponents, cutLinksOf } from '../../narration/cluster.ts';
import { currentCaptionStop } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import {
  interventionsToChangeSide,
  listPartitionSideChanges,
  type PartitionSideTarget,
} from './change-side.ts';

const openSplit = async () => {
  const { run, session } = await openFreePlay(await loadProtocol('raft'));
  session.intervene({
    kind: 'partition',
    groups: [
      ['n1', 'n2', 'n3'],
      ['n4', 'n5', 'c1'],
    ],
  });
  const move = (node: string, to: PartitionSideTarget): string => {
    session.interveneAll(interventionsToChangeSide(run(), node, to));
    const members = clusterMembersOf(run().world);
    return connectedComponents(members, cutLinksOf(run().world, members))
      .map(({ servers, clients }) => [...servers, ...clients.filter((id) => id === 'c1')].join(' '))
      .join(' | ');
  };
  return { run, session, move };
};

it('moves a server or a client across a partition, and a client onto it', async () => {
  const { run, move } = await openSplit();
  expect(interventionsToChangeSide(run(), 'n3', 0)).toEqual([]);
  expect(move('n3', 1)).toBe('n1 n2 | n3 n4 n5 c1');
  expect(move('c1', 0)).toBe('n1 n2 c1 | n3 n4 n5');
  expect(move('c1', 'both')).toBe('n1 n2 | n3 n4 n5');
  expect(listPartitionSideChanges(run(), 'c1').map(({ label }) => label)).toEqual([
    'Move to n1’s side',
    'Move to n3’s side',
  ]);
});

it('keeps other cut links, and heals the partition when a side loses its last server', async () => {
  const { run, session, move } = await openSplit();
  session.intervene({ kind: 'cut', from: 'n1', to: 'n2' });
  expect(move('n4', 0)).toBe('n1 n2 n3 n4 | n5 c1');
  expect(move('n5', 0)).toBe('n1 n2 n3 n4 n5 c1');
  expect([...cutLinksOf(run().world, clusterMembersOf(run().world))]).toEqual(['n1>n2']);
  expect(listPartitionSideChanges(run(), 'n5')).toEqual([]);
});

it('tells only the last of several partitions made while paused', async () => {
  const { run, move } = await openSplit();
  move('n3', 1);
  move('n2', 1);
  expect(currentCaptionStop(run())?.text.match(/A partition/g)).toHaveLength(1);
  expect(currentCaptionStop(run())?.text).toContain('n1 cannot elect');
});
