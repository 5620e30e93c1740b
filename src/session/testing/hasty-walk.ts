import { streamKey } from '../../sim/data/random.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { arrangeToolbar } from '../actions/arrange-tools.ts';
import { sendNamedOperation } from '../actions/commands.ts';
import { clearTypedRequest, storeTypedRequest } from '../actions/typed-request.ts';
import { openFreePlay, type TestFreePlaySession } from './open-free-play.ts';
import {
  actAtRandom,
  createRandomPicker,
  generateRandomSetup,
  type RandomPicker,
} from './walks.ts';

export const FRAME_MILLIS = 100;
const PAUSES_MILLIS = [200, 200, 400, 1_000, 2_500, 5_000];
const LAST_PAUSE_MILLIS = 8_000;
const ACTIONS_PER_WALK = 7;
const TYPED = ['tea', 'tea', 'drink=tea', '7'];

/** Plays one frame. With a clock that stands still, it does not depend on the machine's speed. */
export const playFrame = ({ session }: TestFreePlaySession): void =>
  session.playback.advanceFrame(FRAME_MILLIS, () => 0);

/** Types a value and sends it. Returns false if the protocol has no field, or refuses the text. */
export const sendTyped = ({ run, session }: TestFreePlaySession, text: string): boolean => {
  const { field } = arrangeToolbar(run());
  if (!field) return false;
  const { length } = run().scenario.script;
  storeTypedRequest(session, field, text);
  sendNamedOperation(run(), field, { client: null, server: null }, session);
  clearTypedRequest(session);
  return run().scenario.script.length > length;
};

const act = (play: TestFreePlaySession, pick: RandomPicker): void => {
  if (pick([true, false]) || !sendTyped(play, pick(TYPED))) actAtRandom(play, pick);
};

/** Opens free play for a hasty walk. An even seed draws another mode and size. */
export const openFreePlayForImpatientWalk = (
  protocol: Protocol,
  seed: number,
): Promise<TestFreePlaySession> =>
  openFreePlay(
    protocol,
    undefined,
    seed % 2 === 0 ? generateRandomSetup(protocol, createRandomPicker(seed)) : {},
  );

/** Acts like a visitor who leaves Play running and never waits for an ending. Yields after each action and each frame. */
export function* walkWithoutWaiting(
  play: TestFreePlaySession,
  seed: number,
): Generator<'action' | 'frame', void> {
  const { run, session } = play;
  const pick = createRandomPicker(streamKey(seed, run().protocol.id));
  session.play();
  for (let left = ACTIONS_PER_WALK; left > 0; left--) {
    const { length } = run().scenario.script;
    act(play, pick);
    if (run().scenario.script.length > length) yield 'action';
    const pauseMillis = left > 1 ? pick(PAUSES_MILLIS) : LAST_PAUSE_MILLIS;
    // A violation pauses within an instant, and nobody can press Play and act before the next frame.
    let hasPaused = false;
    for (let millis = 0; millis < pauseMillis || hasPaused; millis += FRAME_MILLIS) {
      playFrame(play);
      if (session.store.getState().ended) return;
      yield 'frame';
      hasPaused = session.store.getState().mode === 'paused';
      if (hasPaused) session.play();
    }
  }
}
