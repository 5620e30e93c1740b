import { beforeEach, expect, test } from 'vitest';
import { counterpartNodeOf, loadPair, toCounterpartServerMaps } from '../../narration/pairs.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { STORES } from '../../scenario/pairable.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { clientSettingsOf, serverIds } from '../../sim/world/nodes.ts';
import { healAll, restartLastCrashed, toggleCrash } from '../actions/commands.ts';
import { sendDefaultRead, sendDefaultWrite } from '../actions/instant-requests.ts';
import { secondClusterOf } from '../branches/branches.ts';
import { partitionNodes, withAdjacentClients } from '../network/create-partition.ts';
import { linkToLocation } from '../routing/address.ts';
import { fakeBrowser } from '../testing/fake-browser.ts';
import { openFreePlayForPair, type TestPair } from './testing/open-pair.ts';

beforeEach(() => void fakeBrowser(''));

const requestsOf = ({ scenario }: Run) =>
  scenario.script.flatMap(({ atMicros, intervention }) =>
    intervention.kind === 'operation' ? { atMicros, ...intervention } : [],
  );

const checkFairness = ({ first, runs }: TestPair): void => {
  const [one, other] = runs();
  const [map] = toCounterpartServerMaps(secondClusterOf(first.treeNow())?.opposite ?? []);
  const opposite = (id: string): string => counterpartNodeOf(map, id);
  expect(other.nowMicros).toBe(one.nowMicros);
  expect(
    other.world
      .cutLinks()
      .map(({ from, to }) => `${from} ${to}`)
      .sort(),
  ).toEqual(
    one.world
      .cutLinks()
      .map(({ from, to }) => `${opposite(from)} ${opposite(to)}`)
      .sort(),
  );
  for (const id of one.world.nodeIds)
    expect(other.world.node(opposite(id)).status).toBe(one.world.node(id).status);
  expect(requestsOf(other).map(({ to: _, ...rest }) => rest)).toEqual(
    requestsOf(one).map(({ to: _, ...rest }) => rest),
  );
  const [own, mirrored] = [requestsOf(one).at(-1), requestsOf(other).at(-1)];
  if (
    own?.to &&
    own.atMicros === one.nowMicros &&
    one.scenario.script.at(-1)?.intervention.kind === 'operation'
  )
    expect(other.world.isCut(opposite(own.to), mirrored?.to ?? '')).toBe(false);
};

const walk = async (
  id: string,
  otherId: string,
  seed: number,
  check: (pair: TestPair) => void,
): Promise<TestPair> => {
  const pair = await openFreePlayForPair(
    id,
    id === 'gossip' ? { nodes: 4, clients: [{}, {}] } : {},
  );
  let count = 0;
  const choose = <Item>(items: readonly Item[]): Item =>
    pick(draw(streamKey(seed, id), count++), items);
  const joinsAt = choose([0, 3]);
  for (let step = 0; step < 12; step++) {
    if (step === joinsAt) await pair.compare(otherId);
    const session = step < joinsAt ? pair.first : choose([pair.first, pair.second]);
    const server = choose(serverIds(session.playback.theRun().scenario));
    const asked = choose([
      { client: null, server: null },
      { client: null, server },
      { client: 'c1', server: null },
    ]);
    choose<() => unknown>([
      () => sendDefaultWrite(asked, session),
      () => sendDefaultWrite(asked, session),
      () => sendDefaultRead(asked, session),
      () => partitionNodes(withAdjacentClients(new Set([server]), session), session),
      () => choose([toggleCrash, restartLastCrashed, healAll])(session),
      () => {
        session.undo();
        if (step >= joinsAt && !secondClusterOf(pair.first.treeNow())) session.redo();
      },
    ])();
    pair.settle();
    if (step >= joinsAt) check(pair);
    pair.wait(choose([0, 5, 40, 300, 300, -30]));
    if (step >= joinsAt) check(pair);
  }
  return pair;
};

test.each(
  STORES.map((id, seed) => [id, STORES[(7 * seed + 3) % STORES.length] ?? id, seed] as const),
)(
  '%s and %s take the same actions, and their link replays each alone',
  async (id, otherId, seed) => {
    const { first, runs, rows } = await walk(id, otherId, seed, checkFairness);
    expect(rows().flatMap(({ cells }) => cells)).not.toContain(null);
    const [own = 0, other = 0] = runs().map(({ protocol, scenario }) => {
      const { attempts, timeoutMicros } = clientSettingsOf(protocol, scenario);
      return attempts * timeoutMicros;
    });
    expect(other).toBeCloseTo(own, -1);
    const link = await linkToLocation(first.currentPlace() ?? expect.unreachable());
    const loaded = link.kind === 'link' ? await loadPair(link.hash, loadProtocol) : link;
    if (loaded.kind === 'problem') throw new Error(loaded.problem.sentence);
    expect(loaded.notices).toEqual([]);
    const replayed = [loaded, loaded.secondCluster].map(({ protocol, scenario }) => {
      const run = Run.start(protocol, scenario);
      run.advanceTo(loaded.position.atMicros);
      return run.fingerprint();
    });
    expect(replayed).toEqual(runs().map((run) => run.fingerprint()));
  },
);

test.each([
  'raft',
  'dynamo',
  'chain-replication',
  'multi-master',
  'paxos',
  'two-phase-commit',
  'spanner',
  'cops',
])('%s beside itself highlights nothing', async (id) => {
  await walk(id, id, 100, ({ rows }) => {
    for (const { cells, differs } of rows()) {
      expect(differs).toBe(false);
      expect(cells[1]).toEqual(cells[0]);
    }
  });
});
