import { isServerId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { pendingMessages } from './moves.ts';

/** Every attempt is replayed on the main thread, which bounds its size. */
const MAX_EVENTS = 50_000;
/** A slower disk write is left in progress, so that the player can crash its server first. */
const DISK_WAIT_MICROS = 5_000;
const MAX_DRIFT_MICROS = 15_000;
const MAX_STEP_MICROS = 1_000_000;
const MAX_AUTOMATIC_DELIVERIES = 100;

/** Runs to a time. Throws a ScenarioError if the run grows too large for a challenge. */
export const advanceTo = (run: Run, micros: Micros): void => {
  if (run.advanceSome(Math.max(micros, run.nowMicros), MAX_EVENTS - run.eventCount)) return;
  throw new ScenarioError({
    problem: 'too-much',
    what: 'A challenge can have at most 50,000 events.',
    remedy: 'End the run earlier or use fewer nodes.',
  });
};

const nextEventMicros = ({ world }: Run): Micros =>
  world.nextEventMicros() ?? Number.POSITIVE_INFINITY;

const finishDiskWrites = (run: Run): void => {
  const { world } = run;
  const limitMicros = Math.min(run.nowMicros + DISK_WAIT_MICROS, run.scenario.untilMicros);
  advanceTo(run, run.nowMicros);
  while (
    nextEventMicros(run) <= limitMicros &&
    world.nodeIds.some((id) => world.node(id).pendingWrites > 0)
  )
    advanceTo(run, nextEventMicros(run));
};

/** Moves towards the next event without reaching it, so that new messages are visible on their links. */
const drift = (run: Run): void =>
  advanceTo(
    run,
    run.nowMicros +
      Math.min(MAX_DRIFT_MICROS, Math.floor((nextEventMicros(run) - run.nowMicros) / 2)),
  );

/** Runs the immediate effects of a move. While messages are held, only those between two servers wait for the player. */
export const settle = (run: Run): void => {
  finishDiskWrites(run);
  if (!run.world.isHolding) return;
  for (let count = 0; count < MAX_AUTOMATIC_DELIVERIES; count++) {
    const message = pendingMessages(run.world).find(
      ({ from, to }) => from === to || !isServerId(from) || !isServerId(to),
    );
    if (message === undefined) break;
    run.intervene({ kind: 'deliverNow', message: messageIdOf(message) });
    finishDiskWrites(run);
  }
  drift(run);
};

/** Returns whether a message is routine traffic, such as a heartbeat. */
export const isRoutine = ({ protocol }: Run, { message }: MessageInFlight): boolean => {
  const description = protocol.describeMessage(message);
  return description.isRoutine ?? description.family === 'heartbeat';
};

/** Returns whether an event is more than routine traffic. */
export const isNotable = (run: Run, record: EventRecord): boolean =>
  run.matters(record) ||
  record.sent.some((sent) => !isRoutine(run, sent)) ||
  (record.kind === 'deliver' && !isRoutine(run, record.message));

/** Runs to just after the next notable event, or for a second if there is none. */
export const stepToNextEvent = (run: Run, deadlineMicros: Micros): void => {
  const limitMicros = Math.min(deadlineMicros, run.nowMicros + MAX_STEP_MICROS);
  while (run.nowMicros < limitMicros) {
    const first = run.eventCount;
    advanceTo(run, Math.min(limitMicros, nextEventMicros(run)));
    if ([...run.records.between(first, run.eventCount)].some((record) => isNotable(run, record))) {
      finishDiskWrites(run);
      drift(run);
      return;
    }
  }
};
