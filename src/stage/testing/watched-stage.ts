/* Plays a session with late frames, and watches its messages on a fake compositor. */
import { expect } from 'vitest';
import { readClock } from '../../runtime/clock.ts';
import { stopClock } from '../../runtime/testing/test-clock.ts';
import type { Session } from '../../session/store.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import { ElementAnimator } from '../motion/element-animator.ts';
import type { MotionTrack } from '../motion/track.ts';
import { FakeAnimatedElement } from './compositor.ts';

const REFRESH_MILLIS = 16;
/** The screen may round a position by this many virtual microseconds. */
const ROUNDING_MICROS = 1.5;

/** A straight lane on which a mark's x is the virtual time that it shows. */
const trackOf = ({
  arrivesAtMicros,
  diesAtMicros,
  sentAtMicros,
}: MessageInFlight): MotionTrack => ({
  startMicros: sentAtMicros,
  endMicros: diesAtMicros ?? arrivesAtMicros,
  stepMicros: Math.max(1, (diesAtMicros ?? arrivesAtMicros) - sentAtMicros),
  vanishes: diesAtMicros === null,
  transformAt: (micros) => `translate(${Math.min(micros, diesAtMicros ?? arrivesAtMicros)}px,0px)`,
});

/** Names a message so that one which an action has replaced by another differs from it. */
export const messageIdentityOf = (message: MessageInFlight): string =>
  `${messageIdOf(message)} ${message.message.type} at ${message.sentAtMicros}`;

/** Draws a session's messages with real movers. Every refresh of the screen checks that none has moved back. */
export const recordStageAnimations = async (session: Session) => {
  const { bearing, theRun } = session.playback;
  const marks = new Map<
    string,
    { readonly mark: FakeAnimatedElement; readonly mover: ElementAnimator }
  >();
  /** The last virtual time at which each message was seen. */
  const seen = new Map<string, number>();
  let screen = new Map<string, ReturnType<FakeAnimatedElement['commit']>>();
  let [frameMillis, refreshMillis] = [readClock(), readClock()];
  let earlyCount = 0;
  await session.playback.loadSteering();

  session.onFrame((micros) => {
    const messages = [...theRun().world.messages(), ...session.store.getState().upcoming];
    const names = messages.map(messageIdentityOf);
    for (const [name, { mover }] of marks)
      if (!names.includes(name) && marks.delete(name)) mover.stop();
    for (const message of messages) {
      const mark = new FakeAnimatedElement(() => frameMillis);
      const moving = marks.get(messageIdentityOf(message)) ?? {
        mark,
        mover: new ElementAnimator(mark.element),
      };
      marks.set(messageIdentityOf(message), moving);
      moving.mover.draw(trackOf(message), micros, bearing());
    }
  });

  /** Lets real time pass, in which only the compositor works. */
  const wait = (millis: number): void => {
    const untilMillis = readClock() + millis;
    const upcoming = session.store.getState().upcoming.map(messageIdentityOf);
    for (; refreshMillis <= untilMillis; refreshMillis += REFRESH_MILLIS)
      for (const [name, valueAt] of screen) {
        const micros = valueAt(refreshMillis);
        if (micros === null) continue;
        expect(micros, name).toBeGreaterThanOrEqual((seen.get(name) ?? 0) - ROUNDING_MICROS);
        if (!seen.has(name) && upcoming.includes(name)) earlyCount++;
        seen.set(name, micros);
      }
    stopClock(untilMillis);
  };

  return {
    seen,
    wait,

    /** The number of messages that were on the screen before the run had sent them. */
    countEarly: (): number => earlyCount,

    /** Lists the virtual time that each visible message shows now. */
    look: (): readonly number[] =>
      [...screen.values()].flatMap((valueAt) => valueAt(readClock()) ?? []),

    /** Draws a frame whose scripts take some time. The screen gets it one refresh later. */
    async frame(scriptMillis = 0): Promise<void> {
      const elapsedMillis = readClock() - frameMillis;
      frameMillis = readClock();
      session.frame(Math.max(1, Math.min(elapsedMillis, 40)), undefined, frameMillis);
      wait(scriptMillis);
      await Promise.resolve();
      wait(REFRESH_MILLIS);
      screen = new Map([...marks].map(([name, { mark }]) => [name, mark.commit()]));
    },
  };
};
