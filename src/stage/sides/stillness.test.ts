import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import type { SessionState } from '../../session/state.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { clientsWithCards } from '../clients/acting-clients.ts';
import { composeStage } from '../testing/compose.ts';
import { playWriteCrashAndPartition } from '../testing/messy-run.ts';
import { FREE_PLAY_STAGE_SIZES } from '../testing/screens.ts';
import { stageViewModelOf } from '../use-stage.ts';

/** The frames after each action, while its quorum gathers and any election follows. */
const FRAME_MILLIS = [1, 12, 24, 36, 250];

/** Compares each picture with those before it, back to the last change of the network or membership. */
const watch = (screen: (typeof FREE_PLAY_STAGE_SIZES)[number]) => {
  const faults = new Set<string>();
  const texts = new Set<string>();
  const places = new Map<string, string>();
  const look = (state: SessionState): void => {
    const { cuts, members } = stageViewModelOf(state);
    const { layout, viewModels, sides, words } = composeStage(state, screen);
    const expectStill = (name: string, place: unknown): void => {
      const [key, here] = [JSON.stringify([name, members, [...cuts]]), JSON.stringify(place)];
      if ((places.get(key) ?? here) !== here) faults.add(`${name} moves`);
      places.set(key, here);
    };
    for (const [id, point] of layout.points)
      expectStill(id, layout.clients.get(id) ?? [point, layout.metrics]);
    const counted = viewModels.filter(({ counts, isEarlier }) => counts.length > 0 && !isEarlier);
    for (const { servers } of sides) {
      const own = counted.find(({ node }) => servers.includes(node));
      if (own === undefined) continue;
      const { box, text } = words.find(({ viewModel }) => viewModel === own);
      expectStill(`the count of ${servers}`, [box.left, box.top]);
      texts.add(text);
    }
    if (
      state.mode === 'playing' &&
      viewModels.some(({ isComplete, overlap }) => overlap && !isComplete)
    )
      faults.add('the earlier quorum appears before the later one is complete');
  };
  return { faults, look, texts };
};

it.each([
  ['raft', 0, FREE_PLAY_STAGE_SIZES[0]],
  ['multi-paxos', 1, FREE_PLAY_STAGE_SIZES[1]],
  ['zab', 2, FREE_PLAY_STAGE_SIZES[2]],
  ['pbft', 3, FREE_PLAY_STAGE_SIZES[3]],
  ['abd', 4, FREE_PLAY_STAGE_SIZES[4]],
  ['dynamo', 5, FREE_PLAY_STAGE_SIZES[0]],
  ['two-phase-commit', 6, FREE_PLAY_STAGE_SIZES[1]],
  ['mutual-exclusion', 7, FREE_PLAY_STAGE_SIZES[2]],
  ['raft', 8, FREE_PLAY_STAGE_SIZES[5]],
] as const)(
  'no card, disc or count of %s moves from frame to frame (seed %i)',
  async (id, seed, screen) => {
    const { run, session, settle } = await playWriteCrashAndPartition(await loadProtocol(id), seed);
    const { faults, look, texts } = watch(screen);
    for (const action of new Set(run().scenario.script.map(({ atMicros }) => atMicros)))
      for (const millis of FRAME_MILLIS) {
        session.seekTo(action + 1_000 * millis);
        settle();
        look({ ...session.store.getState(), mode: 'playing' });
      }
    expect([...faults]).toEqual([]);
    expect(texts.size).toBeGreaterThan(1);
  },
  120_000,
);

it.each(['raft', 'paxos', 'abd'])(
  'no card, disc or count moves from stop to stop in the first story of %s',
  async (id) => {
    const protocol = await loadProtocol(id);
    const { scenario } = protocol.scenarios.find((story) => story.id === 'first-visit');
    const { session, settle } = await openFreePlay(protocol);
    session.open(protocol, scenario, 0, { isPausePressed: true });
    const { faults, look, texts } = watch(FREE_PLAY_STAGE_SIZES[2]);
    for (const { atMicros } of scenario.captions) {
      session.seekTo(atMicros);
      settle();
      look(session.store.getState());
    }
    expect([...faults]).toEqual([]);
    expect(texts.size).toBeGreaterThan(1);
  },
  120_000,
);

it('gives no card to a client that never acts in a story', async () => {
  const { scenarios } = await loadProtocol('two-phase-commit');
  const { scenario } = scenarios.find(({ id }) => id === 'commit');
  expect(clientsWithCards(['c1', 'c2'], scenario)).toEqual(['c1']);
  expect(clientsWithCards(['c1', 'c2'], { ...scenario, captions: [] })).toEqual(['c1', 'c2']);
});
