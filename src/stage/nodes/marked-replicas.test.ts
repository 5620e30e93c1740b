import { expect, it } from 'vitest';
import { currentLeader } from '../../narration/cluster.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { scenarioOf, storyRun } from '../../protocols/testing/scenario-runs.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { conflictMarks } from '../chips/conflict-marks.ts';
import { chipRowsOf } from '../chips/rows.ts';
import { type StageViewModel, StageViewModelBuilder } from '../stage-view.ts';
import { listChipDataErrors, listChipOverlaps } from '../testing/chip-faults.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { laggingReplicas, markedConflictsOf } from './marked-replicas.ts';

/** Returns the servers that are tagged as behind, and the chips that have a conflict's bar. */
const markedReplicas = (run: Run, view: StageViewModel, isPlaying: boolean) => ({
  behind: laggingReplicas(run, view, isPlaying),
  conflict:
    markedConflictsOf(run, view).length === 0
      ? []
      : [...chipRowsOf(view, layOutRunAsPage(run, view, STORY_STAGE_SIZES[0]).layout)].flatMap(
          ([id, row]) =>
            conflictMarks(id, row, markedConflictsOf(run, view)).map(
              ({ x }) => `${id} ${row.chips.find((chip) => chip.x === x)?.copy?.label}`,
            ),
        ),
});

/** n3 leads, and is asked to write after these servers are cut off with the client. */
const afterWrite = (side: readonly string[], millis: number) => {
  const run = Run.start(raft, {
    protocol: 'raft',
    seed: 42,
    nodes: 5,
    clients: [{}],
    untilMicros: milliseconds(5_000),
    script: [],
  });
  run.advanceTo(milliseconds(1_500));
  if (side.length > 0) run.intervene({ kind: 'partition', groups: [[...side, 'c1']] });
  const operation = { kind: 'put', key: 'x', value: '9' } as const;
  run.intervene({ kind: 'operation', client: 'c1', operation, to: 'n3' });
  run.advanceTo(milliseconds(1_500 + millis));
  return (isPlaying: boolean) =>
    markedReplicas(run, new StageViewModelBuilder().build(run), isPlaying);
};

it('marks a minority that has missed a write as behind', () => {
  expect(afterWrite(['n2', 'n3', 'n4'], 200)(true)).toEqual({ behind: ['n1', 'n5'], conflict: [] });
});

it('marks the entries at which a stale leader’s log forks from the majority’s', () => {
  expect(afterWrite(['n3', 'n4'], 1_000)(true).conflict).toEqual([
    'n1 no-op',
    'n2 no-op',
    'n3 x=9',
    'n4 x=9',
    'n5 no-op',
  ]);
});

const marksAt = (run: Run, millis: number) => {
  run.seekTo(milliseconds(millis));
  return markedReplicas(run, new StageViewModelBuilder().build(run), false);
};
const play = async (id: string, story: string) =>
  storyRun(await loadProtocol(id), `# (ends 2 s)\n${story}`);

it.each(['raft', 'multi-paxos', 'primary-backup', 'chain-replication', 'dynamo', 'pbft', 'zab'])(
  'marks no server of %s during an ordinary write',
  async (id) => {
    const run = await play(id, 'with nodes 5\n1500 ms c1 put x=1');
    for (let millis = 1_500; millis < 1_700; millis += 7)
      expect(marksAt(run, millis), `${millis}`).toEqual({ behind: [], conflict: [] });
  },
);

it('marks a restarted server until it has caught up', async () => {
  const run = await play(
    'raft',
    'with nodes 3\n10 ms crash n2\n1 s c1 put x=1 to n1\n1.5 s restart n2',
  );
  expect([1_501, 2_000].map((millis) => marksAt(run, millis).behind)).toEqual([['n2'], []]);
});

it('marks neither of two concurrent counters, since they merge and neither is ahead', async () => {
  const story =
    'with nodes 2\n1 ms cut n1>n2 n2>n1\n1 s c1 increment x 1 to n1, c2 increment x 1 to n2';
  expect(marksAt(await play('crdt', story), 2_000)).toEqual({ behind: [], conflict: [] });
});

it.each(['raft', 'multi-paxos', 'zab', 'send-to-all', 'abd', 'multi-master'])(
  'marks a server of %s whose update is lost, but not one whose update is on a slow link',
  async (id) => {
    const behindWith = async (settings: Scenario['network']) => {
      const run = await play(id, 'with nodes 3\n1 s c1 get x');
      run.seekTo(milliseconds(1_500));
      const from = currentLeader(run)?.id ?? 'n1';
      const to = from === 'n2' ? 'n3' : 'n2';
      run.intervene({ kind: 'setLink', to, settings });
      run.intervene({
        kind: 'operation',
        client: 'c1',
        to: from,
        operation: { kind: 'put', key: 'x', value: '1' },
      });
      return marksAt(run, 1_630).behind.includes(to);
    };
    expect(await behindWith({ latencyMicros: [200_000, 200_000] })).toBe(false);
    expect(await behindWith({ loss: 1 })).toBe(true);
  },
);

it('marks a conflict where one entry has produced different values', async () => {
  const protocol = await loadProtocol('primary-backup');
  const run = Run.start(protocol, scenarioOf(protocol, 'random-by-log'));
  const { conflict } = marksAt(run, 2_000);
  expect(conflict).toEqual([expect.stringMatching(/^n2 \w+=/), expect.stringMatching(/^n3 \w+=/)]);
});

it.each(['zab', 'multi-paxos'])(
  'does not mark a new quorum of %s as behind a write that the old leader could not commit',
  async (id) => {
    const run = storyRun(
      await loadProtocol(id),
      '# (ends 4 s)\nwith nodes 5\n1500 ms partition leader c1\n1501 ms c1 put x=1 to leader',
    );
    expect(marksAt(run, 1_560).behind).toHaveLength(4);
    expect(marksAt(run, 3_900)).toEqual({ behind: [], conflict: [] });
  },
);

it.each(['raft', 'multi-paxos', 'zab', 'viewstamped-replication'])(
  'tags no follower of %s during a write beside a stale leader, and keeps the rows whole',
  async (id) => {
    const protocol = await loadProtocol(id);
    for (const seed of [1, 2, 3]) {
      const { scenario } = storyRun(
        protocol,
        '# (ends 6 s)\nwith nodes 5\n1 s c2 put x=tea to leader\n1500 ms partition leader c1\n1501 ms c1 put x=cocoa to leader\n4 s c2 put x=milk to leader\n5 s c2 put y=juice to leader',
      );
      const run = Run.start(protocol, { ...scenario, seed }, { monitors: false });
      run.seekTo(milliseconds(5_000));
      const builder = new StageViewModelBuilder();
      const layouts = STORY_STAGE_SIZES.map(
        (screen) => layOutRunAsPage(run, builder.build(run), screen).layout,
      );
      for (let millis = 5_000; millis < 5_060; millis += 6) {
        run.seekTo(milliseconds(millis));
        const view = builder.build(run);
        expect(markedConflictsOf(run, view)).toHaveLength(1);
        expect(laggingReplicas(run, view, false), `seed ${seed}, ${millis} ms`).toEqual([]);
        for (const layout of layouts)
          expect([...listChipDataErrors(view, layout), ...listChipOverlaps(view, layout)]).toEqual(
            [],
          );
      }
    }
  },
);

it.each([
  ['chain-replication', 'x'],
  ['chain-reaction', 'x'],
  ['chain-reaction', 'y'],
])(
  'marks a server of %s beyond a slow link only if its chain for %s is broken',
  async (id, key) => {
    const run = await play(id, `with nodes 6\n1 s c1 get ${key}`);
    run.seekTo(milliseconds(1_500));
    const [[head, second], [, third]] = new StageViewModelBuilder().build(run).topology.edges;
    run.intervene({
      kind: 'setLink',
      from: head,
      to: second,
      settings: { latencyMicros: [200_000, 200_000] },
    });
    run.intervene({
      kind: 'operation',
      client: 'c1',
      to: head,
      operation: { kind: 'put', key, value: '1' },
    });
    for (let millis = 1_500; millis < 1_800; millis += 3)
      expect(marksAt(run, millis).behind, `${millis} ms`).toEqual([]);
    run.seekTo(milliseconds(1_690));
    run.intervene({ kind: 'cut', from: second, to: third });
    expect(marksAt(run, 1_695).behind).toContain(third);
  },
);

it.each(['chain-replication', 'raft', 'multi-paxos', 'zab', 'viewstamped-replication'])(
  'tags no server of %s for what its deposed leader or head could not commit',
  async (id) => {
    const protocol = await loadProtocol(id);
    const { scenario } = storyRun(
      protocol,
      '# (ends 5 s)\nwith nodes 5\n1 s c2 put x=tea\n1500 ms partition leader c1\n1501 ms c1 put x=cocoa to leader\n4 s c2 put x=milk',
    );
    for (const seed of [1, 2]) {
      const run = Run.start(protocol, { ...scenario, seed }, { monitors: false });
      run.advanceTo(milliseconds(1_400));
      const deposed = currentLeader(run).id;
      run.advanceTo(milliseconds(1_600));
      while (run.stepForward() && run.nowMicros < milliseconds(4_700)) {
        if ([undefined, deposed].includes(currentLeader(run)?.id)) continue;
        const behind = laggingReplicas(run, new StageViewModelBuilder().build(run), false);
        expect(
          behind.filter((server) => server !== deposed),
          `seed ${seed}, ${run.nowMicros} µs`,
        ).toEqual([]);
      }
      expect(currentLeader(run).id).not.toBe(deposed);
    }
  },
);
