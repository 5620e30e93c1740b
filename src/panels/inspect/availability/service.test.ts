import { expect, it } from 'vitest';
import { chainReplication } from '../../../protocols/chain-replication/index.ts';
import { raft } from '../../../protocols/raft/index.ts';
import { downtimeOf } from '../../../session/history/downtime.ts';
import { eventDispatcherOf } from '../../../session/history/run-reader.ts';
import { AvailabilityEventIndex } from '../../../session/history/service-history.ts';
import { feedEvents } from '../../../session/testing/records.ts';
import { replicaHistoryOf } from '../../../session/verdicts/replicas-of.ts';
import { Run } from '../../../sim/run/run.ts';
import { statesOfRunningServers } from '../../common/running-states.ts';
import { partitionPeriods, type Service } from './service.ts';

const wrongSide = (): Run => {
  const entry = raft.scenarios.find(({ id }) => id === 'wrong-side');
  if (entry === undefined) throw new Error('The library has no such scenario.');
  const run = Run.start(raft, entry.scenario);
  run.advanceTo(1_600_000);
  feedEvents(replicaHistoryOf(run), run.records);
  return run;
};

const spellsOf = (run: Run) =>
  partitionPeriods(
    run.protocol,
    replicaHistoryOf(run).partitions,
    run.operations,
    run.eventCount,
    (servers) => statesOfRunningServers(run.world, servers),
  );

it('reports each side’s availability and the operations it served during a partition', () => {
  const [spell, ...others] = spellsOf(wrongSide());
  expect(others).toEqual([]);
  expect(spell?.untilMicros).toBeNull();
  expect(spell?.sides).toEqual([
    {
      servers: ['n1', 'n2', 'n3'],
      text: '3 of 5: can elect and commit',
      able: true,
      reads: 0,
      writes: 2,
    },
    {
      servers: ['n4', 'n5'],
      text: '2 of 5: cannot elect or commit',
      able: false,
      reads: 0,
      writes: 0,
    },
  ]);
});

it('reports that a chain stays available without one server, also in hindsight', () => {
  const run = Run.start(chainReplication, {
    protocol: 'chain-replication',
    seed: 42,
    nodes: 5,
    clients: [],
    script: [
      { atMicros: 600_000, intervention: { kind: 'partition', groups: [['n3']] } },
      { atMicros: 1_000_000, intervention: { kind: 'heal' } },
    ],
    untilMicros: 2_000_000,
  });
  run.advanceTo(900_000);
  feedEvents(replicaHistoryOf(run), run.records);
  const told = () => spellsOf(run)[0]?.sides.map(({ text }) => text);
  const sides = ['4 of 5: can read and write', '1 of 5: unavailable without the master'];
  expect(told()).toEqual(sides);
  const known = run.eventCount;
  run.advanceTo(1_500_000);
  feedEvents(replicaHistoryOf(run), [...run.records].slice(known));
  expect(told()).toEqual(sides);
});

it('follows the current time', () => {
  const run = wrongSide();
  run.seekTo(500_000);
  expect(spellsOf(run)).toEqual([]);
});

/** Two of three servers crash before c1 sends a request, so it never gets a reply. */
const starved = (): Run =>
  Run.start(raft, {
    protocol: 'raft',
    seed: 3,
    nodes: 3,
    clients: [{}, {}],
    script: [
      { atMicros: 800_000, intervention: { kind: 'kill', node: 'n1' } },
      { atMicros: 800_000, intervention: { kind: 'kill', node: 'n2' } },
      {
        atMicros: 1_000_000,
        intervention: {
          kind: 'operation',
          client: 'c1',
          operation: { kind: 'put', key: 'x', value: '1' },
        },
      },
    ],
    untilMicros: 2_000_000,
  });

it('reports each client’s read and write downtime', () => {
  const run = starved();
  const service = eventDispatcherOf(run).eventIndex(() => new AvailabilityEventIndex());
  const microsOf = (name: string) => {
    while (!eventDispatcherOf(run).read(100));
    const { reads, writes } = downtimeOf(service, run.eventCount, run.nowMicros);
    return [reads, writes].map(
      (part) => part.clients.find(({ client }) => client === name)?.micros ?? null,
    );
  };
  run.advanceTo(2_000_000);
  // c1 has been waiting since its request, and c2 never sent one.
  expect(microsOf('c1')).toEqual([0, 1_000_000]);
  expect(microsOf('c2')).toEqual([null, null]);
  run.seekTo(900_000);
  expect(microsOf('c1')).toEqual([null, null]);
});

it('gives the same result after seeking back and after a change in the past', () => {
  const run = starved();
  const service = eventDispatcherOf(run).eventIndex(() => new AvailabilityEventIndex());
  const told = (): Service => {
    while (!eventDispatcherOf(run).read(100));
    return structuredClone(downtimeOf(service, run.eventCount, run.nowMicros));
  };
  const toldAnew = (): Service => {
    const anew = new AvailabilityEventIndex();
    feedEvents(anew, run.records);
    return downtimeOf(anew, run.eventCount, run.nowMicros);
  };
  const waited = ({ writes }: Service) =>
    writes.clients.find(({ client }) => client === 'c1')?.micros ?? null;
  for (const [moment, micros] of [
    [2_000_000, 1_000_000],
    [1_600_000, 600_000],
    [900_000, null],
    [1_700_000, 700_000],
  ] as const) {
    run.seekTo(moment);
    expect(waited(told())).toBe(micros);
    expect(told()).toEqual(toldAnew());
  }
  run.seekTo(850_000);
  run.intervene({ kind: 'restart', node: 'n1' });
  run.advanceTo(2_000_000);
  expect(waited(told())).toBeLessThan(1_000_000);
  expect(told()).toEqual(toldAnew());
});
