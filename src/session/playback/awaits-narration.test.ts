import { expect, it } from 'vitest';
import {
  isLookaheadPending,
  isWaitingForCaptions,
  loadBasicNarrator,
} from '../../narration/index.ts';
import { freePlayStartMicrosOf } from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import { startTour } from '../free-play/start-tour.ts';
import { createSession } from '../store.ts';
import { openFreePlay } from '../testing/open-free-play.ts';

/** Plays Raft's free play, whose captions are still downloading, and crashes its leader. */
const crashBeforeCaptions = async () => {
  const raft = await loadProtocol('raft');
  const download = {};
  const arrival = new Promise((resolve, reject) => Object.assign(download, { resolve, reject }));
  const protocol = { ...raft, phases: () => arrival.then(raft.phases) };
  const { scenario } = freePlayOf(protocol);
  const session = createSession();
  session.animate();
  session.open(protocol, scenario, freePlayStartMicrosOf(protocol, scenario), { play: true });
  const run = session.playback.theRun;
  /** Returns the virtual time that passes in some frames. */
  const play = (frames: number): number => {
    const before = run().nowMicros;
    for (let frame = 0; frame < frames; frame++) session.frame(16);
    return run().nowMicros - before;
  };
  play(5);
  session.intervene({ kind: 'kill', node: 'n3' });
  return { download, play, protocol, run, session };
};

it('holds the clock after an action until its captions have loaded', async () => {
  const { download, play, protocol, run } = await crashBeforeCaptions();
  expect(isWaitingForCaptions(run())).toBe(true);
  expect(play(50)).toBe(0);
  download.resolve();
  await loadBasicNarrator(protocol);
  expect(play(50)).toBeGreaterThan(0);
  expect(isLookaheadPending(run())).toBe(false);
});

it('says that the captions could not be loaded, and lets Play and Next go on without them', async () => {
  const { download, play, run, session } = await crashBeforeCaptions();
  download.reject(new Error('Offline'));
  await expect.poll(() => session.store.getState().note?.text).toMatch(/could not be loaded/);
  expect(play(50)).toBeGreaterThan(0);
  session.pause();
  const pausedMicros = run().nowMicros;
  session.nextMoment();
  play(50);
  expect(run().nowMicros).toBeGreaterThan(pausedMicros);
});

it.each([16, 100, 1_000])(
  'lets the first request fly but not arrive during its forecast, in frames of %i ms',
  async (millis) => {
    const { run, session } = await openFreePlay(await loadProtocol('raft'));
    session.animate();
    session.play();
    // Every reading of the clock now uses up a frame's budget, so the lookahead takes many frames.
    tickClock(50);
    startTour(session);
    const { nowMicros, world } = run();
    const request = world.messages().find(({ from }) => from === 'c1');
    let lastMicros = nowMicros;
    for (; isLookaheadPending(run()); session.frame(millis)) lastMicros = run().nowMicros;
    expect(lastMicros).toBeGreaterThan(nowMicros);
    expect(lastMicros).toBeLessThan(request.arrivesAtMicros);
  },
);
