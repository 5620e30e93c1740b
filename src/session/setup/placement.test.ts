import { expect, it } from 'vitest';
import { compareReplicasForTags, currentLeader } from '../../narration/cluster.ts';
import {
  moveNodeToRegion,
  regionPlacementOf,
  settingDifferencesOf,
  timeoutScaleOf,
} from '../../narration/setup.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { clientCardOperations, sendFromClient } from '../actions/client-requests.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { secondClusterOf } from '../branches/branches.ts';
import { regionCrashChoices, regionPartitionChoices } from '../network/region-faults.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { openFreePlayForPair } from '../two-clusters/testing/open-pair.ts';
import { applySetup } from './apply-setup.ts';
import { describeSetupChange } from './describe-change.ts';
import { leaderChoicesOf, placementChangesOf, regionChoicesOf } from './region-choices.ts';

const named = (items, label) => items.find((each) => each.label === label);
const choose = (choicesOf) => (session, label) => {
  const { protocol, scenario } = session.playback.theRun();
  applySetup(session, named(choicesOf(protocol, scenario), label).findChanges());
};
const place = choose(regionChoicesOf);
const leadIn = choose(leaderChoicesOf);

const open = async (id, label = 'Around the world', leader = '') => {
  const play = await openFreePlay(await loadProtocol(id), undefined, { diskMicros: [0, 0] });
  place(play.session, label);
  play.settle();
  if (leader) leadIn(play.session, leader);
  play.settle();
  /** Presses a card's button, and returns who answered and after how many milliseconds. */
  const press = (client, purpose) => {
    sendFromClient(
      play.session,
      client,
      clientCardOperations(play.run()).find((each) => each.purpose === purpose).named,
    );
    play.follow();
    const { answeredBy, completedAtMicros, invokedAtMicros } = play.run().operations.at(-1);
    return `${answeredBy} ${(completedAtMicros - invokedAtMicros) / 1_000}`;
  };
  return { ...play, press };
};

it.each([
  ['zab', 'n3 368', 'n3 1'],
  ['dynamo', 'n3 111', 'n3 111'],
  ['multi-master', 'n2 110', 'n3 1'],
])(
  'sends the requests of %s to the nearest server that can serve them',
  async (id, write, read) => {
    const { press } = await open(id, undefined, id === 'zab' ? 'Dublin' : '');
    expect(['write', 'read', 'write'].map((each) => press('c2', each))).toEqual([
      write,
      read,
      write,
    ]);
  },
);

it('pays for a redirect once, and keeps a chain’s reads and writes apart', async () => {
  const { press } = await open('chain-replication');
  expect(['write', 'read', 'write', 'read'].map((each) => press('c2', each))).toEqual([
    'n4 306',
    'n4 128',
    'n4 305',
    'n4 127',
  ]);
});

it('asks a selected server, and returns to its own region after a restart', async () => {
  const { follow, press, run, session } = await open('zab', undefined, 'Dublin');
  session.select({ kind: 'node', id: 'n1' });
  expect(press('c2', 'read')).toBe('n1 172');
  session.select(null);
  named(regionCrashChoices(run(), session), 'Crash Tokyo').onSelect();
  expect(press('c2', 'read')).toBe('n2 110');
  session.intervene({ kind: 'restart', node: 'n3' });
  follow();
  expect(press('c2', 'read')).toBe('n3 1');
});

it('replays the actions, says how the wait changed, and can be undone', async () => {
  const { press, run, session, settle } = await open('zab', 'No regions');
  press('c2', 'read');
  const { protocol, scenario } = run();
  place(session, 'Around the world');
  settle();
  expect(describeSetupChange(protocol, session.store.getState().setupChange).atEnding).toMatch(
    /no regions \(round trips of about 20 ms\), c2’s read of x takes 1 ms instead of \d\d ms.*Timeouts are 8× longer/,
  );
  const { hash } = encodeLink(
    { scenario: run().scenario, atMicros: 0, eventCount: null },
    protocol.scenarios,
  );
  expect((await resolveLink(decodeLink(hash), loadProtocol)).scenario.regions).toEqual(
    run().scenario.regions,
  );
  session.undo();
  expect(run().scenario).toEqual(scenario);
});

it('follows the size, and leaves no trace once the regions are gone', async () => {
  const { run, session, settle } = await open('raft', 'Two regions');
  const change = (changes) => {
    applySetup(session, changes);
    settle();
    return Object.values(regionPlacementOf(run().scenario)).join(' ');
  };
  change(placementChangesOf(moveNodeToRegion(run().protocol, run().scenario, 'c2', 'sydney')));
  expect(currentLeader(run())).not.toBeNull();
  expect(change({ nodes: 3 })).toMatch(/^(?=.*dublin)(\w+ ){3}virginia sydney$/);
  expect(change({ nodes: 11 })).toBe('');
  expect(settingDifferencesOf(run().protocol, run().scenario).map(({ id }) => id)).toEqual([
    'nodes',
    'diskMicros',
  ]);
});

it('cuts off a region with its clients, and gives an added client its server’s region', async () => {
  const { run, session } = await open('raft');
  for (const label of ['Cut off Virginia', 'Cut off Pune'])
    named(regionPartitionChoices(run(), session), label).onSelect();
  expect(['n3', 'n4'].map((id) => run().world.isCut('c1', id))).toEqual([false, true]);
  sendDefaultWrite({ client: null, server: 'n1' }, session);
  expect(regionNameOf(run().scenario.regions, 'c3')).toBe('Pune');
});

it.each([
  ['raft', 'zab', true],
  ['raft', 'multi-master', false],
  ['multi-master', 'raft', true],
  ['primary-backup', 'raft', false],
])('places %s beside %s alike (placed first: %s)', async (id, other, isPlacedFirst) => {
  const pair = await openFreePlayForPair(id);
  if (!isPlacedFirst) await pair.compare(other);
  place(pair.first, 'Around the world');
  pair.settle();
  if (isPlacedFirst) await pair.compare(other);
  const [first, second] = pair.runs().map(({ scenario }) => regionPlacementOf(scenario));
  const { opposite } = secondClusterOf(pair.first.treeNow());
  expect([...opposite, 'c1', 'c2'].map((each) => second[each])).toEqual(Object.values(first));
  const scales = () =>
    pair.runs().map(({ protocol, scenario }) => timeoutScaleOf(protocol, scenario));
  expect(Math.min(...scales())).toBeGreaterThan(5);
  pair.follow();
  expect(pair.runs().map(({ operations }) => operations[0].outcome)).toEqual(['ok', 'ok']);
  expect(pair.runs().map(({ scenario }) => scenario.script[0].intervention.to)).toEqual([
    undefined,
    undefined,
  ]);
  place(pair.second, 'No regions');
  pair.settle();
  for (const { protocol, scenario } of pair.runs())
    expect(
      settingDifferencesOf(protocol, scenario)
        .map((each) => each.id)
        .join(),
    ).not.toMatch(/regions|Interval|Timeout/);
});

it('tags every replica that a partition leaves behind, and not only those that lack a commit', async () => {
  const { run, session, settle } = await open('primary-backup');
  sendDefaultWrite({ client: 'c1', server: null }, session);
  session.seekTo(run().nowMicros + 76_000);
  settle();
  named(regionPartitionChoices(run(), session), 'Cut off Virginia').onSelect();
  const servers = ['n1', 'n2', 'n3'].map((id) => run().world.node(id));
  expect([...compareReplicasForTags(run(), servers).statuses.values()]).toEqual([
    'current',
    'behind',
    'behind',
  ]);
});
