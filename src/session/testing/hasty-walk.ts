import { streamKey } from '../../sim/data/random.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { arrangeTools } from '../actions/arrange-tools.ts';
import { sendNamed } from '../actions/commands.ts';
import { clearTypedRequest, typeRequest } from '../actions/typed-request.ts';
import { type FreePlay, openFreePlay } from './open-free-play.ts';
import { actAtRandom, createPick, drawSetup, type Pick } from './walks.ts';

export const FRAME_MILLIS = 100;
const PAUSES_MILLIS = [200, 200, 400, 1_000, 2_500, 5_000];
const LAST_PAUSE_MILLIS = 8_000;
const ACTIONS_PER_WALK = 7;
const TYPED = ['tea', 'tea', 'drink=tea', '7'];

/** Plays one frame. With a clock that stands still, it does not depend on the machine's speed. */
export const playFrame = ({ session }: FreePlay): void =>
  session.playback.advanceFrame(FRAME_MILLIS, () => 0);

/** Types a value and sends it. Returns false if the protocol has no field, or refuses the text. */
export const sendTyped = ({ run, session }: FreePlay, text: string): boolean => {
  const { field } = arrangeTools(run());
  if (!field) return false;
  const { length } = run().scenario.script;
  typeRequest(session, field, text);
  sendNamed(run(), field, { client: null, server: null }, session);
  clearTypedRequest(session);
  return run().scenario.script.length > length;
};

const act = (play: FreePlay, pick: Pick): void => {
  if (pick([true, false]) || !sendTyped(play, pick(TYPED))) actAtRandom(play, pick);
};

/** Opens free play for a hasty walk. An even seed draws another mode and size. */
export const openHastyWalk = (protocol: Protocol, seed: number): Promise<FreePlay> =>
  openFreePlay(protocol, undefined, seed % 2 === 0 ? drawSetup(protocol, createPick(seed)) : {});

/** Acts like a visitor who leaves Play running and never waits for an ending. Yields after each action and each frame. */
export function* walkHastily(play: FreePlay, seed: number): Generator<'action' | 'frame', void> {
  const { run, session } = play;
  const pick = createPick(streamKey(seed, run().protocol.id));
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
