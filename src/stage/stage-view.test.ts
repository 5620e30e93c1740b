import { describe, expect, it } from 'vitest';
import { dynamo } from '../protocols/dynamo/index.ts';
import { gossip } from '../protocols/gossip/index.ts';
import { raft } from '../protocols/raft/index.ts';
import { storyRun } from '../protocols/testing/scenario-runs.ts';
import { milliseconds } from '../sim/data/time.ts';
import { Run } from '../sim/run/run.ts';
import type { Intervention } from '../sim/scenario/intervention.ts';
import { LOST_MESSAGE_FADE_MICROS } from './messages/progress.ts';
import { type StageViewModel, StageViewModelBuilder } from './stage-view.ts';

const put = (client: string, value: string): Intervention => ({
  kind: 'operation',
  client,
  operation: { kind: 'put', key: 'x', value },
});

const start = (): Run =>
  Run.start(raft, {
    protocol: 'raft',
    seed: 42,
    nodes: 5,
    clients: [{}, {}],
    untilMicros: milliseconds(60_000),
    script: [],
  });

const leaderOf = (watcher: StageViewModelBuilder, run: Run): string => {
  const leader = [...watcher.build(run).nodes.values()].find(({ leads }) => leads);
  if (leader === undefined) throw new Error('No leader yet.');
  return leader.id;
};

const asData = (view: StageViewModel) => ({
  ...view,
  palette: view.summary.colouredValues.map(view.palette.get),
});

describe('the world as the stage draws it', () => {
  it('is the same whether built incrementally or at once', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    for (let step = 0; step < 400; step++) {
      run.stepForward();
      if (step === 200) run.intervene(put('c1', '7'));
      if (step === 260) run.intervene({ kind: 'kill', node: leaderOf(watcher, run) });
      if (step === 300) run.intervene({ kind: 'pause', node: 'n2' });
      if (step === 330) run.intervene({ kind: 'partition', groups: [['n4', 'n5', 'c2'], ['c1']] });
      expect(asData(watcher.build(run))).toEqual(asData(new StageViewModelBuilder().build(run)));
    }
  });

  it('is the same after going back and forth', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(400));
    run.intervene(put('c1', '7'));
    for (const millis of [900, 100, 405, 407, 402, 700, 0]) {
      run.seekTo(milliseconds(millis));
      expect(asData(watcher.build(run)), `${millis} ms`).toEqual(
        asData(new StageViewModelBuilder().build(run)),
      );
    }
  });

  it('keeps the appearance objects of unchanged nodes', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(500));
    const before = watcher.build(run);
    run.advanceTo(milliseconds(620));
    const after = watcher.build(run);
    expect(run.eventCount).toBeGreaterThan(0);
    expect(after).not.toBe(before);
    expect(after.members).toBe(before.members);
    expect(after.cuts).toBe(before.cuts);
    expect(after.sideStatuses).toBe(before.sideStatuses);
    for (const [id, appearance] of after.nodes) expect(appearance).toBe(before.nodes.get(id));
  });

  it('calls a leader stale as soon as a majority knows a later term, and not before', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(500));
    const leader = leaderOf(watcher, run);
    run.intervene({ kind: 'partition', groups: [[leader, 'c1', 'c2']] });
    const others = run.world.nodeIds.filter((id) => id.startsWith('n') && id !== leader);
    let wasBoth = 0;
    while (run.nowMicros < milliseconds(2_000) && run.stepForward() !== null) {
      const view = watcher.build(run);
      const own = view.nodes.get(leader)?.epoch ?? 0;
      const later = others.filter((id) => (view.nodes.get(id)?.epoch ?? 0) > own).length;
      expect(view.nodes.get(leader)?.role).toBe(later >= 3 ? 'Leader (stale)' : 'Leader');
      if (later > 0 && later < 3) wasBoth++;
    }
    expect(wasBoth).toBeGreaterThan(0);
  });

  it('judges a side by the rules in force', () => {
    const run = Run.start(raft, { ...start().scenario, rulesOff: ['raft/majority'] });
    run.advanceTo(milliseconds(500));
    run.intervene({ kind: 'partition', groups: [['n4', 'n5']] });
    const { sideStatuses } = new StageViewModelBuilder().build(run);
    expect(sideStatuses.map(({ sentence }) => sentence)).toEqual([
      '3 of 5: can elect and commit',
      '2 of 5: can elect and commit',
    ]);
  });

  it('calls a leader stale once another leads a later term', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(500));
    const leader = leaderOf(watcher, run);
    run.intervene({ kind: 'partition', groups: [[leader, 'c1', 'c2']] });
    run.advanceTo(milliseconds(2_000));
    const looks = [...watcher.build(run).nodes.values()];
    const leaders = looks.filter(({ leads }) => leads);
    expect(leaders).toHaveLength(2);
    expect(leaders.find(({ id }) => id === leader)?.role).toBe('Leader (stale)');
    expect(leaders.find(({ id }) => id !== leader)?.role).toBe('Leader');
  });

  it('reports each side’s availability, counting live servers only', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(500));
    run.intervene({ kind: 'partition', groups: [['n4', 'n5']] });
    expect(watcher.build(run).sideStatuses).toMatchObject([
      { sentence: '3 of 5: can elect and commit', able: true },
      { sentence: '2 of 5: cannot elect or commit', able: false },
    ]);
    run.intervene({ kind: 'kill', node: 'n1' });
    expect(watcher.build(run).sideStatuses[0]).toMatchObject({
      sentence: '2 of 5: cannot elect or commit',
      able: false,
    });
  });

  it('briefly shows losses, both from a new cut and from sending on a cut link', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(500));
    const leader = leaderOf(watcher, run);
    while (watcher.build(run).messages.length === 0) run.stepForward();
    const inFlight = watcher.build(run).messages.length;
    run.intervene({ kind: 'partition', groups: [[leader]] });
    const { losses } = watcher.build(run);
    expect(losses).toHaveLength(inFlight);
    for (const loss of losses)
      expect(loss).toMatchObject({ atMicros: run.nowMicros, atCut: false });
    run.advanceTo(run.nowMicros + LOST_MESSAGE_FADE_MICROS + milliseconds(40));
    const later = watcher.build(run).losses;
    expect(later.length).toBeGreaterThan(0);
    for (const { atCut, atMicros } of later) {
      expect(atCut).toBe(true);
      expect(atMicros).toBeGreaterThanOrEqual(run.nowMicros - LOST_MESSAGE_FADE_MICROS);
    }
  });

  it('shows a client’s pending request, its start time and its outcome', () => {
    const run = start();
    const watcher = new StageViewModelBuilder();
    run.advanceTo(milliseconds(500));
    expect(watcher.build(run).clients.get('c1')).toMatchObject({ request: '', screen: null });
    run.intervene(put('c1', '7'));
    const begun = run.nowMicros;
    while (watcher.build(run).clients.get('c1')?.waitingSinceMicros === null) run.stepForward();
    expect(watcher.build(run).clients.get('c1')).toMatchObject({
      request: 'put x=7',
      waitingSinceMicros: begun,
      screen: { card: { status: 'saving…' } },
    });
    run.advanceTo(milliseconds(1_500));
    expect(watcher.build(run).clients.get('c1')).toMatchObject({
      request: 'put x=7',
      waitingSinceMicros: null,
      screen: { card: { status: 'saved' } },
    });
  });
});

describe('roles that depend on the key', () => {
  const rolesIn = (run: Run, write: string) =>
    [...new StageViewModelBuilder().build(run, write.split('=', 1)).nodes.values()].map(
      ({ role }) => role,
    );

  it('gives a gossip site its state for the update that the stage shows', () => {
    const run = storyRun(
      gossip,
      `# (ends 30 ms)
      with nodes 13, clients 2, latency 1 ms, disks 1 ms
      2 ms c1 put x=1 to n1, c2 put y=1 to n2`,
    );
    expect(rolesIn(run, 'x=1').slice(0, 3)).toEqual(['Infective', 'Susceptible', 'Susceptible']);
    expect(rolesIn(run, 'y=1').slice(0, 3)).toEqual(['Susceptible', 'Infective', 'Susceptible']);
  });

  it('counts a site with an older value of the key as susceptible', () => {
    const run = storyRun(
      gossip,
      `# (ends 30 ms)
      with nodes 3, clients 2, latency 1 ms, disks 1 ms
      1 ms partition n1 c1 | n2 c2 | n3
      2 ms c1 put x=1 to n1
      9 ms c2 put x=2 to n2`,
    );
    expect(rolesIn(run, '')).toEqual(['Susceptible', 'Infective', 'Susceptible']);
  });

  it('calls a Dynamo server a fallback only beside the key of its hint', () => {
    const run = storyRun(
      dynamo,
      `# (ends 900 ms)
      with nodes 5, clients 1
      1 ms c1 put y=1 to n5
      100 ms crash n1
      110 ms c1 put x=1 to n2`,
    );
    expect(rolesIn(run, 'x=1')).toEqual([
      'Down',
      'Replica of x',
      'Replica of x',
      'Fallback',
      'Replica',
    ]);
    expect(rolesIn(run, 'y=1')).not.toContain('Fallback');
  });
});
