import { expect, test } from 'vitest';
import { currentLeader } from '../../narration/cluster.ts';
import { comparePairVerdicts } from '../../narration/pairs.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { restartLastCrashed, toggleCrash } from '../actions/commands.ts';
import { sendDefaultRead, sendDefaultWrite } from '../actions/instant-requests.ts';
import { secondClusterOf } from '../branches/branches.ts';
import { restartWithoutActions } from '../free-play/actions.ts';
import { applySetup } from '../setup/apply-setup.ts';
import {
  closeSecondCluster,
  openClusterAlone,
  replaceFirstCluster,
} from './choose-second-cluster.ts';
import { stepPair } from './steps.ts';
import { openFreePlayForPair } from './testing/open-pair.ts';

const openWritten = async (other = 'primary-backup') => {
  const pair = await openFreePlayForPair('raft');
  sendDefaultWrite(undefined, pair.first);
  pair.wait(200);
  await pair.compare(other);
  return pair;
};

test('a second cluster repeats the actions so far, and closing it keeps the first', async () => {
  const { caption, first, runs } = await openWritten();
  const fingerprints = runs().map((run) => run.fingerprint());
  expect(caption()).toMatch(/^Each cluster has saved c1’s write x=1\./);
  closeSecondCluster(first);
  expect(first.store.getState().companion).toBeNull();
  expect(runs()[0].fingerprint()).toBe(fingerprints[0]);
  first.undo();
  expect(secondClusterOf(first.treeNow())).toBeDefined();
  expect(runs().map((run) => run.fingerprint())).toEqual(fingerprints);
});

test.each([
  ['primary-backup', 'n1'],
  ['chain-replication', 'n1'],
  ['zab', 'n5'],
])('Raft’s leader has the name of the leader in %s', async (id, leader) => {
  const { runs } = await openWritten(id);
  expect(runs().map((run) => currentLeader(run)?.id)).toEqual([leader, leader]);
});

test('a run with a fault keeps its leader, and a restart names no role', async () => {
  const { compare, first, rows, wait } = await openFreePlayForPair('raft');
  toggleCrash(first);
  await compare('primary-backup');
  wait(500);
  restartLastCrashed(first);
  expect(rows().map(({ cells }) => cells.map((cell) => cell?.detail))).toEqual([
    ['hits leader n3', 'hits primary n1'],
    ['hits n3', 'hits n1'],
  ]);
});

test('a counter is read only in the cluster that took its updates', async () => {
  const { compare, first, rows, wait } = await openFreePlayForPair('crdt');
  for (const send of [sendDefaultWrite, sendDefaultRead]) {
    send(undefined, first);
    wait(100);
  }
  await compare('raft');
  sendDefaultWrite(undefined, first);
  expect(rows().map(({ cells }) => cells[1] !== null)).toEqual([false, false, true]);
});

test('after an election in each, a write goes to each new leader', async () => {
  const { first, runs, wait } = await openWritten();
  toggleCrash(first);
  wait(1_000);
  sendDefaultWrite(undefined, first);
  for (const run of runs())
    expect(run.scenario.script.at(-1)?.intervention).toMatchObject({ to: currentLeader(run)?.id });
});

test('a request that must queue in one cluster says so', async () => {
  const { first, rows, wait } = await openWritten('multi-master');
  first.intervene({
    kind: 'partition',
    groups: [
      ['n1', 'c2'],
      ['n2', 'n3', 'n4', 'n5', 'c1'],
    ],
  });
  for (const send of [sendDefaultWrite, sendDefaultRead]) {
    send({ client: 'c2', server: 'n1' }, first);
    wait(100);
  }
  expect(rows().at(-1)).toMatchObject({
    differs: true,
    cells: [{ text: 'Queued' }, { text: '2' }],
  });
});

test.each([0, 1] as const)(
  'a message dropped in cluster %i is in that one only, and is one undo step',
  async (side) => {
    const { first, second, rows, runs, wait } = await openWritten();
    sendDefaultWrite(undefined, first);
    wait(100);
    sendDefaultRead(undefined, first);
    wait(-99);
    const [message] = runs()[side].world.messages();
    (side === 0 ? first : second).intervene({ kind: 'drop', message: messageIdOf(message) });
    expect(rows().at(-1)?.cells.map(Boolean)).toEqual([side === 0, side === 1]);
    // An action in the past replaces the later ones in both.
    wait(300);
    expect(rows().map(({ action }) => action.kind)).toEqual(['operation', 'operation', 'drop']);
    first.undo();
    wait(300);
    expect(rows().map(({ cells }) => cells.filter(Boolean).length)).toEqual([2, 2, 2]);
  },
);

test('a mode belongs to its cluster, while the size and the network change in both', async () => {
  const { first, second, runs, settle } = await openWritten();
  applySetup(second, { parameters: { acknowledge: 'none' } });
  applySetup(second, { nodes: 3 });
  applySetup(first, { network: { loss: 0.1 } });
  settle();
  expect(runs().map(({ scenario }) => scenario.parameters)).toEqual([
    undefined,
    { acknowledge: 'none' },
  ]);
  for (const { scenario } of runs())
    expect(scenario).toMatchObject({ nodes: 3, network: { loss: 0.1 }, script: [{}] });
  restartWithoutActions(first);
  expect(runs().map(({ scenario }) => scenario.script)).toEqual([[], []]);
});

test('the size is one that both protocols allow', async () => {
  const { compare, first, runs } = await openFreePlayForPair('raft', { nodes: 3 });
  await compare('pbft');
  expect(applySetup(first, { nodes: 3 })).toBe(false);
  expect(runs().map(({ scenario }) => scenario.nodes)).toEqual([4, 4]);
});

test('the first protocol can be replaced, and Undo brings it back', async () => {
  const { caption, first, runs } = await openWritten();
  await replaceFirstCluster(first, { protocol: 'dynamo', title: 'Dynamo' });
  expect(runs().map(({ protocol }) => protocol.id)).toEqual(['dynamo', 'primary-backup']);
  expect(caption()).toMatch(/^Each cluster has saved/);
  first.undo();
  expect(runs().map(({ protocol }) => protocol.id)).toEqual(['raft', 'primary-backup']);
});

test('Play keeps one clock, which a pause in either cluster stops', async () => {
  const { first, second, runs } = await openWritten();
  first.play();
  sendDefaultWrite(undefined, second);
  for (let frame = 0; frame < 60; frame++) {
    first.frame(40);
    expect(second.shownMicros()).toBe(first.shownMicros());
    expect(runs()[1].nowMicros).toBe(runs()[0].nowMicros);
  }
  second.hold();
  expect([first, second].map(({ store }) => store.getState().mode)).toEqual(['paused', 'paused']);
});

test('Back retraces the stops of Next', async () => {
  const { first, runs, settle } = await openWritten();
  sendDefaultWrite(undefined, first);
  const times: number[] = [];
  while (stepPair(first, runs()[1], 'next')) {
    settle();
    times.push(runs()[1].nowMicros);
  }
  expect(times.length).toBeGreaterThan(4);
  for (const atMicros of times.toReversed()) {
    expect(runs()[1].nowMicros).toBe(atMicros);
    stepPair(first, runs()[1], 'back');
    settle();
  }
});

test('a wait that one cluster shows is shown in both, and its cell opens that cluster alone', async () => {
  const { first, rows, runs, second, settle } = await openWritten();
  const cell = rows()[0]?.cells[1] ?? expect.unreachable();
  second.chooseSideView('wait:c1-1');
  expect(first.store.getState().sideView).toBe('wait:c1-1');
  openClusterAlone(first, 1, cell);
  settle();
  expect(first.store.getState()).toMatchObject({ companion: null, sideView: 'wait:c1-1' });
  expect([runs()[0].protocol.id, runs()[0].nowMicros]).toEqual([
    'primary-backup',
    cell.request?.completedAtMicros,
  ]);
});

test('the suggestions block two-phase commit, and then make three-phase commit decide both ways', async () => {
  const { caption, compare, follow, runs } = await openFreePlayForPair('two-phase-commit');
  await compare('three-phase-commit');
  follow();
  expect(follow()).toBe('Crash after the votes');
  expect(caption()).toContain(
    'n2, n3 and n4 are in doubt and keep their locks. Three-phase commit has aborted it.',
  );
  expect(follow()).toBe('Partition a commit');
  expect(caption()).toContain(
    'Three-phase commit has committed it at some servers and aborted it at others.',
  );
  expect(comparePairVerdicts(runs())).toMatchObject([
    { title: 'Atomicity', cells: [{ text: 'Yes' }, { text: 'No (allowed)' }] },
  ]);
  expect(follow()).toBe('Heal the network');
});
