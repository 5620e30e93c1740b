import { expect, it } from 'vitest';
import type { Partition } from '../../../check/metrics/partitions.ts';
import { chainReplication } from '../../../protocols/chain-replication/index.ts';
import { clockSync } from '../../../protocols/clock-sync/index.ts';
import { leases } from '../../../protocols/leases/index.ts';
import { feedEvents } from '../../../session/testing/records.ts';
import { replicaHistoryOf } from '../../../session/verdicts/replicas-of.ts';
import { Run } from '../../../sim/run/run.ts';
import { statesOfRunningServers } from '../../common/running-states.ts';
import { unavailableSides } from './unavailable.ts';

const protocol = {
  describePart: (size: number, total: number) =>
    size > total / 2
      ? { text: 'can elect and commit', brief: 'a quorum', able: true }
      : { text: 'can do neither', brief: 'no quorum', able: false },
};

const partition = (
  fromEvent: number,
  fromMicros: number,
  ...sides: readonly (readonly [servers: string, live: number])[]
): Partition => ({
  fromEvent,
  fromMicros,
  total: 5,
  sides: sides.map(([servers, live]) => ({ servers: servers.split(' '), live })),
});

it('names the servers of an unavailable side, and since when', () => {
  const partitions = [
    partition(0, 0, ['n1 n2 n3 n4 n5', 5]),
    partition(10, 1_000, ['n1 n2 n3', 3], ['n4 n5', 2]),
    partition(20, 2_000, ['n1 n2 n3', 3], ['n4 n5', 1]),
  ];
  expect(unavailableSides(protocol, partitions, 10, () => [])).toEqual([]);
  expect(unavailableSides(protocol, partitions, 11, () => [])).toEqual([
    {
      servers: ['n4', 'n5'],
      sinceMicros: 1_000,
      able: false,
      text: 'a side with 2 of 5 servers can do neither',
    },
  ]);
  expect(unavailableSides(protocol, partitions, 21, () => [])).toEqual([
    {
      servers: ['n4', 'n5'],
      sinceMicros: 1_000,
      able: false,
      text: 'a side with 1 of 5 servers can do neither',
    },
  ]);
});

it('names no servers if the whole cluster is unavailable', () => {
  const partitions = [partition(0, 0, ['n1 n2 n3 n4 n5', 2])];
  expect(unavailableSides(protocol, partitions, 1, () => [])[0]?.servers).toEqual([]);
});

it('reports one outage from its start while no side can serve, through a partition and its healing', () => {
  const partitions = [
    partition(0, 0, ['n1 n2 n3 n4 n5', 5]),
    partition(10, 1_000, ['n1 n2 n3 n4 n5', 2]),
    partition(20, 2_000, ['n1', 1], ['n2 n3 n4 n5', 1]),
    partition(30, 3_000, ['n1 n2 n3 n4 n5', 2]),
  ];
  expect(unavailableSides(protocol, partitions, 21, () => [])).toMatchObject([
    {
      servers: [],
      sinceMicros: 1_000,
      text: 'the largest side, with 1 of 5 servers, can do neither',
    },
  ]);
  expect(unavailableSides(protocol, partitions, 31, () => [])).toMatchObject([
    { servers: [], sinceMicros: 1_000 },
  ]);
});

it.each([
  ['no quorum', 'the largest side, with 3 of 5 servers, has no quorum'],
  ['has too little stake', 'the largest side, with 3 of 5 servers, has too little stake'],
  ['cannot reach every shard', 'no side can reach every shard', 'reach every shard'],
  ['cannot elect, so waits', 'the largest side, with 3 of 5 servers, cannot elect, so waits'],
])('makes a sentence of “%s”', (text, sentence, unableTo?) => {
  const describePart = () => ({ text, unableTo, brief: '', able: false });
  const partitions = [partition(0, 0, ['n1 n2 n3', 3], ['n4 n5', 2])];
  expect(unavailableSides({ describePart }, partitions, 1, () => [])[0]?.text).toBe(sentence);
});

it.each([clockSync, leases])('dates an outage of $id from the partition', (protocol) => {
  const run = Run.start(protocol, {
    protocol: protocol.id,
    seed: 42,
    nodes: 4,
    clients: [],
    script: [{ atMicros: 600_000, intervention: { kind: 'partition', groups: [['n1']] } }],
    untilMicros: 2_000_000,
  });
  run.advanceTo(1_000_000);
  feedEvents(replicaHistoryOf(run), run.records);
  expect(
    unavailableSides(protocol, replicaHistoryOf(run).partitions, run.eventCount, (servers) =>
      statesOfRunningServers(run.world, servers),
    ),
  ).toMatchObject([{ sinceMicros: 600_000 }]);
});

it('ignores a side of crashed servers, unless all have crashed', () => {
  const at = (live: number) =>
    unavailableSides(protocol, [partition(0, 0, ['n1', 0], ['n2 n3 n4 n5', live])], 1, () => []);
  expect(at(4)).toEqual([]);
  expect(at(0)).toMatchObject([{ servers: [], able: false }]);
});

it('uses the running servers’ roles: a chain survives losing its head, and without its master only writes', () => {
  const unableWithout = (node: string) => {
    const run = Run.start(chainReplication, {
      protocol: 'chain-replication',
      seed: 42,
      nodes: 5,
      clients: [],
      script: [{ atMicros: 600_000, intervention: { kind: 'kill', node } }],
      untilMicros: 2_000_000,
    });
    run.advanceTo(1_000_000);
    feedEvents(replicaHistoryOf(run), run.records);
    return unavailableSides(
      run.protocol,
      replicaHistoryOf(run).partitions,
      run.eventCount,
      (servers) => statesOfRunningServers(run.world, servers),
    );
  };
  expect(unableWithout('n1')).toEqual([]);
  expect(unableWithout('n5')).toEqual([
    {
      servers: [],
      sinceMicros: 600_000,
      able: 'partly',
      text: 'the cluster, with 4 of 5 servers running, can write; reads need the master',
    },
  ]);
});
