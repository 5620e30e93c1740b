import { currentLeader, namedOperationsOf, operationForButton } from '../narration/cluster.ts';
import { currentCaptionStop, loadNarrator } from '../narration/index.ts';
import { freePlayOf } from '../protocols/free-play.ts';
import { seconds } from '../sim/data/time.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { sendOperation } from './actions/commands.ts';
import { sendDefaultWrite } from './actions/instant-requests.ts';
import { createSession } from './store.ts';
import { historyEntriesOf } from './view/request-rows.ts';

const FRAME_MILLIS = 40;
const MILLIS_AFTER_CRASH = 1_000;
const WRITE_INTERVAL_MICROS = 150_000;
const MAX_MILLIS = 180_000;

/**
 * Returns the real time that Play takes to reach the ending of a protocol's first request, measured by counting
 * simulated frames. With `crashes`, the count begins a second earlier, with a crash of the leader. Returns null if the
 * protocol takes no requests.
 */
export const measurePlayDurationMillis = async (
  protocol: Protocol,
  crashes: boolean,
): Promise<number | null> => {
  const [tool] = namedOperationsOf(protocol);
  if (tool === undefined) return null;
  await loadNarrator(protocol);
  const session = createSession();
  const run = session.playback.theRun;
  session.open(protocol, freePlayOf(protocol).scenario, seconds(1), { isPausePressed: true });
  while (session.store.getState().pendingSeek !== null) session.frame(FRAME_MILLIS);
  let millis = 0;
  const playFrame = (): void => {
    if (session.store.getState().mode === 'paused') session.play();
    // Pass a clock that always returns 0, so that no frame runs out of its time budget.
    session.playback.advanceFrame(FRAME_MILLIS, () => 0);
    millis += FRAME_MILLIS;
  };
  if (crashes) {
    session.intervene({ kind: 'kill', node: currentLeader(run())?.id ?? 'n1' });
    while (millis < MILLIS_AFTER_CRASH) playFrame();
  }
  const operation = operationForButton(run(), tool, null);
  sendOperation(run(), operation, { client: null, server: null }, 'stage', session);
  do playFrame();
  while (!currentCaptionStop(run())?.ending && millis < MAX_MILLIS);
  return millis;
};

/**
 * Opens free play after some earlier writes. Returns a function that plays one more write to its ending, computing the
 * rows of "What happened" as the page does.
 */
export const prepareWriteBenchmark = async (
  protocol: Protocol,
  earlierWrites: number,
): Promise<() => void> => {
  await loadNarrator(protocol);
  const { scenario } = freePlayOf(protocol);
  const timeOf = (index: number): number => seconds(1) + index * WRITE_INTERVAL_MICROS;
  const script = Array.from({ length: earlierWrites }, (_, index) => ({
    atMicros: timeOf(index),
    intervention: {
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: `${index + 1}` },
    } as const,
  }));
  const session = createSession();
  const run = session.playback.theRun;
  session.open(
    protocol,
    { ...scenario, script: [...scenario.script, ...script] },
    timeOf(earlierWrites),
    { isPausePressed: true },
  );
  while (session.store.getState().pendingSeek !== null) session.frame(FRAME_MILLIS);
  return () => {
    sendDefaultWrite(undefined, session);
    session.play();
    do {
      const { eventCount } = run();
      session.playback.advanceFrame(FRAME_MILLIS, () => 0);
      if (run().eventCount !== eventCount) historyEntriesOf(run());
    } while (!currentCaptionStop(run())?.ending && session.store.getState().mode === 'playing');
  };
};
