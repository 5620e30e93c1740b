import { expect, it } from 'vitest';
import { clusterMembersOf } from '../../narration/cluster/partitions.ts';
import { gossip } from '../../protocols/gossip/index.ts';
import { multiPaxos } from '../../protocols/multi-paxos/index.ts';
import { paxos } from '../../protocols/paxos/index.ts';
import { pbft } from '../../protocols/pbft/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { viewstampedReplication } from '../../protocols/viewstamped-replication/index.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { partitionServers } from '../network/create-partition.ts';
import { createSession } from '../store.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { linkMenuActions, type StageMenuAction, serverMenuActions } from './stage-menus.ts';

const labelsOf = (actions: readonly StageMenuAction[]) => actions.map(({ label }) => label);

const open = (protocol: Protocol) => {
  const session = createSession();
  session.open(
    protocol,
    {
      protocol: protocol.id,
      seed: 42,
      nodes: 5,
      clients: [{}],
      script: [],
      untilMicros: 60_000_000,
    },
    0,
    { isPausePressed: true },
  );
  const run = session.playback.theRun();
  run.advanceTo(1_000_000);
  const choose = (actions: readonly StageMenuAction[], label: string): void => {
    expect(labelsOf(actions)).toContain(label);
    actions.find((each) => each.label === label)?.perform(session);
    run.advanceTo(run.nowMicros + 1_500_000);
  };
  return { run, choose, session };
};

it.each([raft, multiPaxos, viewstampedReplication])(
  'removes any server of $id and adds it again',
  (protocol) => {
    for (const node of ['n1', 'n3', 'n5']) {
      const { run, choose } = open(protocol);
      choose(serverMenuActions(run, node), 'Remove from cluster');
      choose(serverMenuActions(run, node), 'Add to cluster');
      expect(labelsOf(serverMenuActions(run, node))).toContain('Remove from cluster');
    }
  },
);

it('gives a server that joins an open group an unused name', () => {
  const { run, choose } = open(gossip);
  choose(serverMenuActions(run, 'n5'), 'Remove from cluster');
  choose(serverMenuActions(run, 'n1'), 'Add a server');
  expect(clusterMembersOf(run.world).servers).toEqual(['n1', 'n2', 'n3', 'n4', 'n6']);
});

it('names requests as the toolbar does, and offers none to a crashed server', () => {
  const { run, choose } = open(paxos);
  expect(labelsOf(serverMenuActions(run, 'n1'))).toContain('Propose');
  choose(serverMenuActions(run, 'n1'), 'Crash');
  expect(labelsOf(serverMenuActions(run, 'n1'))).toEqual([
    'Restart',
    'Isolate',
    'Slow links',
    'Lossy links',
    'Destroy, with its disk',
  ]);
});

it.each([
  ['Cut both ways', 'Heal both ways'],
  ['Cut n2 → n1', 'Heal n2 → n1'],
])('undoes “%s” with “%s”', (fault, repair) => {
  const { run, choose } = open(paxos);
  const link = () => [run.world.cutLinks(), run.world.linkSettings('n2', 'n1')];
  const before = link();
  choose(linkMenuActions(run, 'n1', 'n2'), fault);
  expect(link()).not.toEqual(before);
  choose(linkMenuActions(run, 'n1', 'n2'), repair);
  expect(link()).toEqual(before);
});

it('keeps the clock, routine timers and membership off the first level', () => {
  const { run } = open(raft);
  const actions = clusterMembersOf(run.world).servers.flatMap((id) => serverMenuActions(run, id));
  expect(new Set(labelsOf(actions.filter(({ submenu }) => !submenu)))).toEqual(
    new Set(['Crash', 'Pause', 'Isolate', 'Write', 'Read', 'Fire election timeout']),
  );
});

it.each(['n1', 'n3'])(
  'isolates %s as the toolbar does, and rejoins it with its client',
  async (node) => {
    const [menu, toolbar] = [await openFreePlay(raft), await openFreePlay(raft)];
    const choose = (label: string) =>
      serverMenuActions(menu.run(), node)
        .find((each) => each.label === label)
        .perform(menu.session);
    choose('Isolate');
    partitionServers([node], toolbar.session);
    expect(menu.run().scenario.script).toEqual(toolbar.run().scenario.script);
    menu.session.intervene({ kind: 'cut', from: 'n2', to: 'n4' });
    choose('Rejoin');
    const cuts = menu.run().world.cutLinks();
    expect(cuts.filter(({ from, to }) => isServerId(from) || isServerId(to))).toEqual([
      { from: 'n2', to: 'n4' },
    ]);
  },
);

it('makes a server Byzantine, and honest again', () => {
  const { choose, run } = open(pbft);
  choose(serverMenuActions(run, 'n2'), 'Equivocating');
  expect(run.world.node('n2').behaviour).toBe('two-faced');
  choose(serverMenuActions(run, 'n2'), 'Make honest');
  expect(run.world.node('n2').behaviour).toBeNull();
});

it.each([
  [
    gossip,
    {
      kind: 'partition',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5', 'c1'],
      ],
    },
  ],
  [gossip, { kind: 'cut', from: 'n3', to: 'n1' }],
  [
    raft,
    {
      kind: 'partition',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5', 'c1'],
      ],
    },
  ],
])('adds a server with the links of the selected one (case %#)', (protocol, fault) => {
  for (const selected of ['n1', 'n3']) {
    const { run, session } = open(protocol);
    session.intervene(fault);
    serverMenuActions(run, selected)
      .find(({ label }) => label === 'Add a server')
      .perform(session);
    const { world } = session.playback.theRun();
    const cutsOf = (id) =>
      ['n1', 'n2', 'n3', 'n4', 'n5', 'c1'].map((other) => [
        world.isCut(id, other),
        world.isCut(other, id),
      ]);
    expect(cutsOf('n6')).toEqual(cutsOf(selected));
    expect(cutsOf('n6').flat()).toContain(true);
  }
});

it.each(['deliverNow', 'duplicate'])('refuses to take a message across a cut by %s', (kind) => {
  const { run, session } = open(gossip);
  session.intervene({ kind: 'cut', from: 'c1', to: 'n1' });
  const operation = { kind: 'put', key: 'x', value: '1' };
  session.intervene({ kind: 'operation', client: 'c1', to: 'n1', operation });
  expect(session.intervene({ kind, message: 'c1>n1#1' })).toBe(false);
  expect(session.store.getState().actionError.text).toContain('cut link');
  expect(run.scenario.script).toHaveLength(2);
  expect(session.intervene({ kind: 'drop', message: 'c1>n1#1' })).toBe(true);
});

it('warns when a stored script gets past a cut', async () => {
  const { run, session } = open(gossip);
  const script = [
    { kind: 'partition', groups: [['n1', 'n2']] },
    { kind: 'addNode', node: 'n6' },
  ].map((intervention) => ({ atMicros: 1_000, intervention }));
  session.open(gossip, { ...run.scenario, script }, 0, { isPausePressed: true });
  await expect.poll(() => session.store.getState().notices.join()).toContain('adds n6');
});
