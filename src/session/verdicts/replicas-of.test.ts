import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { STATE_HASH_KEY } from '../../check/replicas/convergence.ts';
import { replicaContents } from '../../check/replicas/replica-contents.ts';
import { EVENTS_BETWEEN_MARKS, ReplicaHistory } from '../../check/replicas/replica-history.ts';
import { convergenceOf } from '../../check/replicas/run-convergence.ts';
import { pbft } from '../../protocols/pbft/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Records } from '../../sim/run/records.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { eventDispatcherOf, RunEventDispatcher } from '../history/run-reader.ts';
import { feedEvents } from '../testing/records.ts';
import { replicaHistoryOf } from './replicas-of.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 3,
  nodes: 3,
  clients: [{}],
  script: [
    {
      atMicros: 900_000,
      intervention: {
        kind: 'operation',
        client: 'c1',
        operation: { kind: 'put', key: 'x', value: '1' },
      },
    },
  ],
  untilMicros: 4_000_000,
};

const at = (atMicros: number, intervention: Intervention) => ({ atMicros, intervention });

const runUntil = (micros: number, more: Scenario['script'] = []): Run => {
  const run = Run.start(raft, { ...scenario, script: [...scenario.script, ...more] });
  run.advanceTo(micros);
  return run;
};

const historyOfRun = (run: Run): ReplicaHistory => {
  const history = new ReplicaHistory(run.protocol, ['n1', 'n2', 'n3']);
  feedEvents(history, run.records);
  return history;
};

describe('divergence over time', () => {
  it('matches inspecting every server after every event', () => {
    const run = runUntil(1_500_000, [
      at(1_200_000, { kind: 'kill', node: 'n2' }),
      at(1_300_000, { kind: 'pause', node: 'n3' }),
    ]);
    const history = historyOfRun(run);
    const found = [...Array(run.records.length - 3).keys()].map((place) => {
      const eventCount = place + 4;
      run.seekToEvent(eventCount);
      const stores = ['n1', 'n2', 'n3']
        .map((id) => run.world.node(id))
        .filter(({ status }) => status !== 'down')
        .map(({ state }) => raft.describeNode(state).value);
      return { states: new Set(stores).size, live: stores.length };
    });
    const told = [...Array(run.records.length - 3).keys()].map((place) => {
      const shown = history.divergences.findLast(({ fromEvent }) => fromEvent < place + 4);
      return { states: shown?.states, live: shown?.live };
    });
    expect(told).toEqual(found);
    expect(Math.max(...found.map(({ states }) => states))).toBe(2);
  });
});

/** Wraps a run's records and tracks the earliest one read. */
class WatchedRecords implements Records {
  readonly #records: Records;
  earliestRead = Number.POSITIVE_INFINITY;

  constructor(records: Records) {
    this.#records = records;
  }

  get length(): number {
    return this.#records.length;
  }

  get revision(): number {
    return this.#records.revision;
  }

  keptSince(revision: number): number {
    return this.#records.keptSince(revision);
  }

  at(index: number): EventRecord | undefined {
    this.earliestRead = Math.min(this.earliestRead, index);
    return this.#records.at(index);
  }

  between(from: number, to: number): Iterable<EventRecord> {
    this.earliestRead = Math.min(this.earliestRead, from);
    return this.#records.between(from, to);
  }

  [Symbol.iterator](): Iterator<EventRecord> {
    return this.between(0, Number.POSITIVE_INFINITY)[Symbol.iterator]();
  }
}

describe('after a change in the past', () => {
  const writing = { everyMicros: [2_000, 3_000], keys: ['x', 'y'], operations: ['put'] } as const;
  const eventful: Scenario = {
    ...scenario,
    clients: Array.from({ length: 4 }, () => ({ workload: writing })),
    network: { latencyMicros: [1_000, 3_000] },
    script: [
      at(700_000, { kind: 'cut', from: 'n1', to: 'n2' }),
      at(700_000, { kind: 'cut', from: 'n2', to: 'n1' }),
      at(700_000, { kind: 'cut', from: 'n1', to: 'n3' }),
      at(700_000, { kind: 'cut', from: 'n3', to: 'n1' }),
      at(800_000, { kind: 'kill', node: 'n2' }),
      at(1_000_000, { kind: 'heal' }),
      at(1_100_000, { kind: 'restart', node: 'n2' }),
    ],
    untilMicros: 1_800_000,
  };
  const server = fc.constantFrom('n1', 'n2', 'n3');
  const intervention = fc.oneof(
    fc.record({ kind: fc.constantFrom('kill', 'pause', 'resume', 'restart'), node: server }),
    fc
      .record({ kind: fc.constantFrom('cut', 'mend'), from: server, to: server })
      .filter(({ from, to }) => from !== to),
    fc.record({ kind: fc.constant('partition'), groups: server.map((node) => [[node]]) }),
    fc.constant({ kind: 'heal' } as const),
  );
  const change = fc.record({
    percent: fc.integer({ min: 0, max: 100 }),
    intervention,
    /** The percentage of new events indexed before the next change. */
    percentTakenIn: fc.integer({ min: 0, max: 100 }),
  });

  it('matches the current records without rereading those long before the change', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 1_000 }),
        fc.array(change, { minLength: 1, maxLength: 4 }),
        (seed, changes) => {
          const run = Run.start(raft, { ...eventful, seed });
          const records = new WatchedRecords(run.records);
          const reader = new RunEventDispatcher({
            records,
            eventCount: 0,
            protocol: raft,
            scenario: eventful,
          });
          const history = reader.eventIndex(() => new ReplicaHistory(raft, ['n1', 'n2', 'n3']));
          run.advanceTo(eventful.untilMicros);
          while (!reader.read(100));
          for (const { percent, intervention, percentTakenIn } of changes) {
            run.seekToEvent(Math.floor((percent / 100) * run.records.length));
            const { eventCount } = run;
            const known = Math.min(eventCount, history.eventCount);
            run.intervene(intervention);
            run.advanceTo(eventful.untilMicros);
            records.earliestRead = Number.POSITIVE_INFINITY;
            reader.read(Math.floor((percentTakenIn / 100) * run.records.length));
            expect(records.earliestRead).toBeGreaterThan(known - EVENTS_BETWEEN_MARKS);
          }
          while (!reader.read(100));
          const anew = historyOfRun(run);
          expect(history.divergences).toEqual(anew.divergences);
          expect(history.partitions).toEqual(anew.partitions);
          const counts = [...Array(run.records.length + 1).keys()];
          expect(counts.map((count) => history.healedAtMicros(count))).toEqual(
            counts.map((count) => anew.healedAtMicros(count)),
          );
          for (const part of [0, 0.3, 0.6, 0.9]) {
            const count = Math.floor(part * run.records.length);
            const micros = Math.floor(part * eventful.untilMicros);
            expect(history.samplesFrom(micros, count)).toEqual(anew.samplesFrom(micros, count));
            expect(history.samplesFrom(micros, run.records.length)).toEqual(
              anew.samplesFrom(micros, run.records.length),
            );
          }
        },
      ),
      { numRuns: 10 },
    );
  });

  it('reports that data was discarded', () => {
    const run = runUntil(2_000_000);
    const history = replicaHistoryOf(run);
    while (!eventDispatcherOf(run).read(100));
    expect(history.version).toBe(0);
    run.seekTo(500_000);
    run.intervene({ kind: 'kill', node: 'n2' });
    run.advanceTo(2_000_000);
    while (!eventDispatcherOf(run).read(100));
    expect(history.version).toBe(1);
    expect(history.divergences.at(-1)?.live).toBe(2);
  });
});

describe('replica state from a given time', () => {
  it('starts with the state at that time, however much changed earlier', () => {
    const busy: Scenario = {
      ...scenario,
      clients: [
        { workload: { everyMicros: [4_000, 6_000], keys: ['x', 'y'], operations: ['put'] } },
        { workload: { everyMicros: [4_000, 6_000], keys: ['x', 'y'], operations: ['put'] } },
      ],
      untilMicros: 20_000_000,
    };
    const run = Run.start(raft, busy);
    run.advanceTo(busy.untilMicros);
    const history = historyOfRun(run);
    const all = history.samplesFrom(0, run.eventCount);
    expect(all.length).toBeGreaterThan(1_500);
    for (const micros of [0, 3_000_000, 11_111_111, 19_999_999]) {
      const [first, ...others] = history.samplesFrom(micros, run.eventCount);
      const before = all.findLast(({ atMicros }) => atMicros <= micros);
      expect(first).toEqual({ atMicros: micros, replicas: before?.replicas });
      expect(others).toEqual(all.filter(({ atMicros }) => atMicros > micros));
    }
  });
});

describe('convergence', () => {
  const faultless = {
    variety: () => ({ replicas: 2, states: 2 }),
    healedAtMicros: () => 0,
    delayedWriteAtMicros: () => 0,
  };
  const differingReplicas = {
    ...faultless,
    samplesFrom: (atMicros: number) => [
      { atMicros, replicas: ['n1', 'n2'].map((replica) => ({ replica, store: { x: replica } })) },
    ],
  };
  const judge = (run: Run) => {
    const history = replicaHistoryOf(run);
    while (!eventDispatcherOf(run).read(1_000));
    return convergenceOf(run, history);
  };

  it('does not apply while a fault lasts', () => {
    const run = runUntil(3_000_000, [at(1_200_000, { kind: 'cut', from: 'n1', to: 'n2' })]);
    expect(judge(run)).toMatchObject({
      kind: 'doesNotApply',
      reason: 'the link from n1 to n2 is cut',
    });
  });

  it('holds as soon as the servers agree, and until then allows for slow links', () => {
    expect(judge(runUntil(1_100_000))).toMatchObject({ kind: 'holds' });
    const far = Run.start(raft, { ...scenario, network: { latencyMicros: [90_000, 100_000] } });
    far.advanceTo(2_500_000);
    expect(convergenceOf(far, differingReplicas)).toMatchObject({
      reason: expect.stringContaining('have 2 s to agree'),
    });
  });

  it('stretches the deadline for a slow network only while it is slow', () => {
    const link = (atMicros: number, latency: number) =>
      at(atMicros, { kind: 'setLink', settings: { latencyMicros: [latency, latency] } });
    const slow = link(1_200_000, 400_000);
    const kindAfter = (script: Parameters<typeof runUntil>[1]) =>
      convergenceOf(runUntil(3_500_000, script), differingReplicas).kind;
    expect(kindAfter([slow])).toBe('doesNotApply');
    expect(kindAfter([slow, link(1_300_000, 10_000)])).toBe('violated');
  });

  it('is unjudged if no replica has changed', () => {
    const idle = Run.start(raft, { ...scenario, script: [] });
    idle.advanceTo(3_000_000);
    expect(judge(idle)).toMatchObject({ reason: 'no replica has changed', unjudged: 'vacuous' });
  });

  it('holds if they agree from then on', () => {
    expect(judge(runUntil(3_500_000)).kind).toBe('holds');
  });

  it('follows the current time', () => {
    const run = runUntil(3_500_000);
    run.seekTo(50_000);
    expect(judge(run).kind).toBe('doesNotApply');
  });

  it('considers only members, since a removed server keeps its old data', () => {
    const members = { kind: 'changeMembers', members: ['n1', 'n2'] } as const;
    const operation = { kind: 'administer', action: members } as const;
    const run = runUntil(3_500_000, [
      at(600_000, { kind: 'operation', client: 'c1', operation }),
      at(1_200_000, {
        kind: 'operation',
        client: 'c1',
        operation: { kind: 'put', key: 'x', value: '2' },
      }),
    ]);
    const values = ['n1', 'n2', 'n3'].map(
      (id) => raft.describeNode(run.world.node(id).state).value,
    );
    expect(values).toEqual(['x=2', 'x=2', expect.not.stringContaining('x=2')]);
    expect(judge(run).kind).toBe('holds');
  });

  it('ignores Byzantine servers, and is excused by links that keep losing messages', () => {
    const differing = (run: Run) => convergenceOf(run, differingReplicas);
    expect(differing(runUntil(3_500_000)).kind).toBe('violated');
    const losing = at(1_200_000, { kind: 'setLink', settings: { loss: 0.5 } });
    expect(differing(runUntil(3_500_000, [losing]))).toMatchObject({
      kind: 'violated',
      excuse: 'with 50% message loss: the deadline assumes that messages arrive',
    });
    const mended = at(1_300_000, { kind: 'setLink', settings: { loss: 0 } });
    expect(differing(runUntil(3_500_000, [losing, mended]))).not.toHaveProperty('excuse');
    const betrayed = at(3_000_000, { kind: 'betray', node: 'n2', behaviour: 'liar' });
    const lying = Run.start(pbft, {
      ...scenario,
      protocol: 'pbft',
      nodes: 4,
      script: [...scenario.script, betrayed],
    });
    lying.advanceTo(2_900_000);
    expect(differing(lying).kind).toBe('violated');
    lying.advanceTo(3_500_000);
    expect(differing(lying)).toMatchObject({ reason: 'there are no two replicas to compare' });
  });

  it('reports differences when histories keep only a hash, and forgets deleted keys', () => {
    const run = runUntil(3_500_000);
    const { state } = run.world.node('n1');
    const replicaContent = (): unknown => [
      ['x', '1'],
      ['y', null, 3],
    ];
    expect(replicaContents({ ...raft, replicaContent }, state)).toEqual([['x', '1']]);
    const mark = hashOf(replicaContents(raft, state));
    const samples = [
      {
        atMicros: 3_400_000,
        replicas: [
          { replica: 'n1', store: { [STATE_HASH_KEY]: mark } },
          { replica: 'n2', store: { [STATE_HASH_KEY]: 'another' } },
        ],
      },
    ];
    expect(convergenceOf(run, { ...faultless, samplesFrom: () => samples })).toMatchObject({
      sentence: expect.stringMatching(/^n1 holds x = 1 and n2 holds x = nothing/),
    });
  });

  it('is violated if servers do not converge, and reports the difference', () => {
    const run = runUntil(3_500_000);
    const differing = {
      ...faultless,
      samplesFrom: (micros: number) => [
        {
          atMicros: micros,
          replicas: [
            { replica: 'n1', store: { x: '1' } },
            { replica: 'n2', store: {} },
          ],
        },
      ],
    };
    expect(convergenceOf(run, differing)).toMatchObject({
      kind: 'violated',
      sentence: expect.stringContaining('n1 holds x = 1 and n2 holds x = nothing'),
    });
  });
});
