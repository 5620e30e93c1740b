import { expect, it } from 'vitest';
import {
  firstLeaderOf,
  leaderRegionOf,
  moveNodeToRegion,
  parametersChange,
  regionPlacementOf,
  scenarioForRegionPlacement,
} from '../../narration/setup.ts';
import { STORES } from '../../scenario/pairable.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { secondClusterOf } from '../branches/branches.ts';
import { regionCrashChoices } from '../network/region-faults.ts';
import { openFreePlayForPair } from '../two-clusters/testing/open-pair.ts';
import { applySetup } from './apply-setup.ts';
import { describeSetupChange } from './describe-change.ts';
import { leaderChoicesOf, placementChangesOf, regionChoicesOf } from './region-choices.ts';
import { shownSetupOf } from './shown-setup.ts';

const open = async (id, settings = {}) => {
  const pair = await openFreePlayForPair(id, settings);
  const change = (findChanges, session = pair.first) => {
    const { protocol, scenario } = session.playback.theRun();
    expect(applySetup(session, findChanges(protocol, scenario))).toBe(true);
    pair.settle();
  };
  const choose = (choicesOf) => (label, own) =>
    change(
      (...cluster) =>
        choicesOf(...cluster)
          .find((each) => each.label === label)
          .findChanges(),
      own,
    );
  const run = pair.first.playback.theRun;
  return {
    ...pair,
    change,
    run,
    place: choose(regionChoicesOf),
    leadIn: choose(leaderChoicesOf),
    move: (node, region, own) =>
      change((...cluster) => placementChangesOf(moveNodeToRegion(...cluster, node, region)), own),
    leader: ({ protocol, scenario } = run()) => leaderRegionOf(protocol, scenario),
    write(client) {
      sendDefaultWrite({ client, server: null }, pair.first);
      pair.wait(2_000);
    },
    note: () =>
      describeSetupChange(run().protocol, pair.first.store.getState().setupChange).atEnding,
  };
};

const waitsOf = ({ operations }) =>
  operations.map(
    ({ completedAtMicros, invokedAtMicros, outcome }) =>
      outcome === 'ok' && completedAtMicros - invokedAtMicros,
  );

it.each(['raft', 'zab', 'multi-paxos', 'chain-replication'])(
  'keeps the leader of %s in its region through every change',
  async (id) => {
    const { change, leader, leadIn, move, place, run } = await open(id);
    place('Two regions');
    expect(leader()).toBe('virginia');
    leadIn('Dublin');
    const leaderId = () => firstLeaderOf(run().protocol, run().scenario).id;
    const steps = [
      () => place('Three regions'),
      () => change(() => ({ seed: 7 })),
      () => change(() => ({ nodes: 7 })),
      () => place('Around the world'),
      () => change(() => ({ nodes: 3 })),
      () => move(leaderId() === 'n2' ? 'n3' : 'n2', 'sydney'),
      () => move('c2', 'pune'),
    ];
    for (const step of steps) {
      step();
      expect(leader(), String(step)).toBe('dublin');
    }
    move(leaderId(), 'saopaulo');
    expect(leader()).toBe('saopaulo');
  },
);

it('names the map and the leader on the setup line, and says what a change did to the leader', async () => {
  const { change, leadIn, note, place, run, write } = await open('raft', { diskMicros: [0, 0] });
  const line = () =>
    shownSetupOf(run().protocol, run().scenario).settings.map(({ phrase }) => phrase);
  expect(line()).toContain('no regions');
  write('c1');
  write('c1');
  place('Two regions');
  expect(note()).toMatch(
    /no regions \(round trips of about 20 ms\), c1’s write x=1 takes .*c1’s write x=2 takes 2 ms/,
  );
  place('Three regions');
  expect(note()).toMatch(/takes 75 ms instead of 2 ms/);
  leadIn('Dublin');
  expect(note()).toMatch(/^Compared with the leader in Virginia, c1’s write x=1 takes/);
  change((...cluster) => parametersChange(...cluster, { preVote: true }));
  expect(line()).toContain('the first leader in Dublin');
  place('One region');
  expect(note()).toContain('The leader is now in Virginia.');
});

it('crashes the same region again when the leader moves', async () => {
  const { first, leadIn, place, run, wait } = await open('raft');
  place('Two regions');
  regionCrashChoices(run(), first)
    .find(({ label }) => label === 'Crash Virginia')
    .onSelect();
  wait(1_000);
  leadIn('Dublin');
  const { scenario } = run();
  expect(
    scenario.script.map(({ intervention }) => regionPlacementOf(scenario)[intervention.node]),
  ).toEqual(['virginia', 'virginia', 'virginia']);
});

it.each(['Two regions', 'Three regions'])('spreads every key of Dynamo over %s', async (label) => {
  const { change, place, run } = await open('dynamo');
  place(label);
  for (const nodes of [3, 4, 5, 6, 7, 9]) {
    change(() => ({ nodes }));
    const { protocol, scenario, world } = run();
    for (const key of 'abcdefghijklmnopqrstuvwxyz') {
      const replicas = protocol.replicasOfKey(world.node('n1').state, key);
      expect(
        new Set(replicas.map((id) => regionPlacementOf(scenario)[id])).size,
        `${key} of ${nodes}`,
      ).toBeGreaterThan(1);
    }
  }
});

it.each([
  ['raft', 'dynamo'],
  ['dynamo', 'raft'],
  ['zab', 'primary-backup'],
  ['raft', 'raft'],
])('takes a choice on either map of %s and %s', async (id, other) => {
  const { compare, first, leader, leadIn, move, place, runs, second } = await open(id);
  await compare(other);
  place('Two regions');
  const leaders = () => [...new Set(runs().flatMap((run) => leader(run) ?? []))];
  expect(leaders()).toEqual(['virginia']);
  leadIn('Dublin', other === 'dynamo' ? first : second);
  expect(leaders()).toEqual(['dublin']);
  place('Three regions', second);
  const moved = serverIds(runs()[1].scenario).find(
    (node) => regionPlacementOf(runs()[1].scenario)[node] === 'virginia',
  );
  move(moved, 'tokyo', second);
  const [here, there] = runs().map(({ scenario }) => regionPlacementOf(scenario));
  expect(there[moved]).toBe('tokyo');
  expect(leaders()).toEqual(['dublin']);
  const { opposite } = secondClusterOf(first.treeNow());
  expect([...opposite, 'c1', 'c2'].map((node) => there[node])).toEqual(Object.values(here));
});

it.each([0, 1, 2, 3, 4, 5, 6, 7])(
  'gives the same waits whether a pair is placed first or last (seed %d)',
  async (seed) => {
    const choose = (index, items) => pick(draw(streamKey(seed, 'order'), index), items);
    const stores = STORES.filter((id) => !['chain-reaction', 'gossip', 'pbft'].includes(id));
    const [id, other] = seed === 0 ? ['raft', 'dynamo'] : [choose(0, stores), choose(1, stores)];
    // A placement by hand may end with another seed, from which disks would draw their times.
    const isByHand = seed % 2 === 1;
    const waits = [];
    for (const isPlacedFirst of [true, false]) {
      const pair = await open(id, isByHand ? { diskMicros: [0, 0] } : {});
      const byHand = Object.fromEntries(
        ['n1', 'n2', 'n3', 'n4', 'n5', 'c1', 'c2'].map((node, index) => [
          node,
          choose(10 + index, WORLD_REGIONS),
        ]),
      );
      if (!isPlacedFirst) await pair.compare(other);
      if (isByHand) {
        pair.change(() => ({ nodes: 5 }));
        pair.change((...cluster) =>
          placementChangesOf(scenarioForRegionPlacement(...cluster, byHand, byHand.n4)),
        );
      } else pair.place(choose(2, ['Two regions', 'Three regions', 'Around the world']));
      if (isPlacedFirst) await pair.compare(other);
      for (const client of ['c1', 'c2', 'c2']) pair.write(client);
      expect(pair.runs().flatMap(waitsOf)).not.toContain(false);
      waits.push(pair.runs().map(waitsOf));
    }
    expect(waits[0], `${id} and ${other}`).toEqual(waits[1]);
  },
);
