import { readClock } from '../../runtime/clock.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Session } from '../store.ts';

const LINGER_MILLIS = 2_000;

/**
 * Closes a server's panel after the user has crashed that server and time has moved on. Nothing more happens in a
 * crashed leader, and its panel would cover the side view during the election. The server stays selected, so that
 * it is easy to restart. Returns a function that stops watching.
 */
export const closeInspectorAfterCrash = (
  { closeInspector, store }: Session,
  id: NodeId,
  isInUse: () => boolean,
): (() => void) => {
  const isDown = (): boolean => {
    const world = store.getState().run?.world;
    return world?.nodeIds.includes(id) === true && world.node(id).status === 'down';
  };
  let wasDown = isDown();
  let script = store.getState().run?.scenario.script;
  let crash: { readonly atMicros: Micros; readonly realMillis: number } | null = null;
  return store.subscribe(({ mode, revision, run }, before) => {
    if (run === null || revision === before.revision) return;
    if (!isDown()) crash = null;
    // A changed script means that the user has just acted. Playing past an earlier crash closes nothing.
    else if (!wasDown && run === before.run && run.scenario.script !== script)
      crash = { atMicros: run.nowMicros, realMillis: readClock() };
    wasDown = isDown();
    script = run.scenario.script;
    if (crash === null || run.nowMicros <= crash.atMicros) return;
    const hasLingered = mode !== 'playing' || readClock() - crash.realMillis > LINGER_MILLIS;
    if (hasLingered && !isInUse()) closeInspector();
  });
};
