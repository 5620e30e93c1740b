import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { toggleCrash } from '../actions/commands.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { restartWithNextSeed, restartWithoutActions } from '../free-play/actions.ts';
import type { Session } from '../store.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { actAtRandom, createRandomPicker } from '../testing/walks.ts';
import { openFreePlayForPair } from '../two-clusters/testing/open-pair.ts';
import { rememberSharedRun } from './remember-shared-run.ts';
import { replaySharedRun } from './shared-run.ts';

const MAX_FRAMES = 3_000;

const watchToEnd = (session: Session): void => {
  replaySharedRun(session);
  for (let frame = 0; frame < MAX_FRAMES && session.playback.isPlaying(); frame++)
    session.frame(100);
  expect(session.store.getState()).toMatchObject({ mode: 'paused', actionError: null });
};

/** Takes random actions, and then opens the run as its link would. */
const openShared = async (id: string, seed: number) => {
  const play = await openFreePlay((await loadProtocol(id))!);
  const { run, session, settle } = play;
  const pick = createRandomPicker(seed);
  for (let count = 0; count < 4; count++) {
    actAtRandom(play, pick);
    settle();
    session.seekTo(run().nowMicros + pick([5_000, 80_000, 900_000]));
    settle();
  }
  if (pick([true, false])) session.stepForward();
  const { atMicros, eventCount, protocol, scenario } = session.currentPlace()!;
  session.open(protocol, scenario, atMicros, { eventCount, remember: false, isPausePressed: true });
  settle();
  rememberSharedRun(session, { atMicros, eventCount });
  return play;
};

it.each(
  ['raft', 'paxos', 'two-phase-commit', 'dynamo', 'primary-backup', 'multi-master'].map(
    (id, seed) => ({ id, seed: seed + 1 }),
  ),
)('returns to the moment of a link to $id, whatever the reader has done', async ({ id, seed }) => {
  const { run, session, settle } = await openShared(id, seed);
  const position = () => [run().nowMicros, run().eventCount, run().fingerprint()];
  const linked = position();
  for (const act of [() => {}, toggleCrash, restartWithoutActions, restartWithNextSeed]) {
    act(session);
    settle();
    watchToEnd(session);
    expect(position()).toEqual(linked);
    expect(session.playsAfterAction()).toBe(true);
  }
});

it('begins at the first action, and leaves the reader’s actions to Undo', async () => {
  const { run, session } = await openShared('raft', 1);
  toggleCrash(session);
  const { script } = run().scenario;
  replaySharedRun(session);
  expect(run().nowMicros).toBe(script[0]!.atMicros);
  session.undo();
  expect(run().scenario.script).toEqual(script);
});

it('plays past the link’s moment once the reader has joined in', async () => {
  const { run, session } = await openShared('raft', 1);
  const { nowMicros } = run();
  replaySharedRun(session);
  sendDefaultWrite(undefined, session);
  for (let frame = 0; frame < MAX_FRAMES && run().nowMicros <= nowMicros; frame++)
    session.frame(100);
  expect(run().nowMicros).toBeGreaterThan(nowMicros);
});

it('offers nothing after a link without actions', async () => {
  const { run, session } = await openShared('raft', 1);
  session.open(run().protocol, { ...run().scenario, script: [] }, 1_000, {
    remember: false,
    isPausePressed: true,
  });
  rememberSharedRun(session, session.currentPlace()!);
  expect(session.store.getState().sharedRun).toBeNull();
});

it('replays both clusters of a pair', async () => {
  const { compare, first, runs, wait } = await openFreePlayForPair('raft');
  await compare('primary-backup');
  sendDefaultWrite(undefined, first);
  wait(200);
  rememberSharedRun(first, first.currentPlace()!);
  const position = () => runs().map((run) => [run.nowMicros, run.fingerprint()]);
  const linked = position();
  toggleCrash(first);
  wait(200);
  watchToEnd(first);
  expect(position()).toEqual(linked);
});
