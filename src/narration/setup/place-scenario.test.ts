import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { shortTimeoutsOf } from '../../scenario/timeout-notices.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { clientSettingsOf, parametersOf, serverIds } from '../../sim/world/nodes.ts';
import { settingDifferencesOf } from './differences.ts';
import { firstLeaderOf } from './first-leader.ts';
import { validClusterSizesOf } from './modes.ts';
import { scenarioForRegionPlacement } from './place-scenario.ts';
import { regionPlacementOf } from './placement.ts';

it.each([
  'raft',
  'zab',
  'primary-backup',
  'chain-replication',
  'multi-paxos',
  'viewstamped-replication',
  'pbft',
  'leader-election',
])('puts the first leader of %s in the chosen region, and keeps each region’s size', async (id) => {
  const protocol = await loadProtocol(id);
  const { scenario: base } = freePlayOf(protocol);
  const sizes = validClusterSizesOf(protocol, base).filter((nodes) => nodes > 1 && nodes <= 7);
  for (let seed = 0; seed < 8; seed++) {
    const choose = (index, items) => pick(draw(streamKey(seed, id), index), items);
    const servers = serverIds({ ...base, nodes: choose(20, sizes) });
    const placement = Object.fromEntries(
      [...servers, 'c1', 'c2'].map((node, index) => [node, choose(index, WORLD_REGIONS)]),
    );
    const region = placement[choose(21, servers)];
    const scenario = scenarioForRegionPlacement(protocol, { ...base, seed }, placement, region);
    const placed = regionPlacementOf(scenario);
    expect(placed[firstLeaderOf(protocol, scenario).id], `seed ${seed}`).toBe(region);
    expect(Object.values(placed).sort()).toEqual(Object.values(placement).sort());
    expect([placed.c1, placed.c2]).toEqual([placement.c1, placement.c2]);
    expect(shortTimeoutsOf(protocol, scenario)).toEqual([]);
  }
});

it('gives a distant client a longer timeout, and changes nothing for the servers', async () => {
  const raft = await loadProtocol('raft');
  const { scenario: base } = freePlayOf(raft);
  const local = { n1: 'virginia', n2: 'virginia', n3: 'virginia', c1: 'virginia', c2: 'virginia' };
  const near = scenarioForRegionPlacement(raft, base, local);
  const far = scenarioForRegionPlacement(raft, near, { ...local, c2: 'pune' });
  expect(parametersOf(raft, far)).toEqual(parametersOf(raft, base));
  expect(clientSettingsOf(raft, far)).toEqual({
    ...clientSettingsOf(raft, near),
    timeoutMicros: 7 * clientSettingsOf(raft, near).timeoutMicros,
  });
  expect(settingDifferencesOf(raft, far, near).map(({ phrase }) => phrase)).toEqual(['c2 in Pune']);
  expect(scenarioForRegionPlacement(raft, far, local)).toEqual(near);
});
