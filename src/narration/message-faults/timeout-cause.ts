/**
 * Finds the messages whose loss or delay caused a timeout. A lossy network loses many that nobody misses, so each
 * suspect is tested: if n4's vote is delivered after all and n1 then does not abort, that vote mattered.
 */

import { groupBy } from '../../check/replicas/difference.ts';
import type { Micros } from '../../sim/data/time.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { BadNetwork } from '../../sim/scenario/link-condition.ts';
import type { World } from '../../sim/world/world.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import {
  expectedArrivalMicrosOf,
  isLostAtRandom,
  isMessageFault,
  linkAndTypeKeyOf,
} from './message-faults.ts';

/** The most groups of suspected messages to test. Each costs a short simulation. */
const MAX_SUSPECTS = 10;
/** A search suspects at most this many messages. */
export const MAX_SUSPECT_MESSAGES = 24;
/** A simulation yields to the page after this many events. */
export const EVENTS_PER_YIELD = 32;

/** The event in which a timer fires. */
export type TimerFiredEvent = Extract<EventRecord, { readonly kind: 'timer' }>;

/** Messages of one type on one link, which are blamed together. */
type Suspect = readonly MessageInFlight[];

const noteIdsOf = ({ effects }: EventRecord) =>
  effects.flatMap((each) => (each.kind === 'note' ? [each.id] : []));

/**
 * Simulates up to `untilMicros`, delivering `messages` and the messages that they cause as a healthy network would.
 * Returns the events.
 */
function* simulateRescue(
  world: World,
  messages: Suspect,
  untilMicros: Micros,
): InterruptibleTask<readonly EventRecord[]> {
  const records: EventRecord[] = [];
  const rescued = new Set(messages.map(messageIdOf));
  const consequences = new Set<number>();
  const pending: { readonly id: string; readonly atMicros: Micros }[] = [];
  const plan = (message: MessageInFlight): void => {
    const id = messageIdOf(message);
    if (
      !(rescued.has(id) || consequences.has(message.cause)) ||
      !isMessageFault(world.scenario, message)
    )
      return;
    const atMicros = Math.min(
      expectedArrivalMicrosOf(world.scenario, message),
      (message.diesAtMicros ?? untilMicros) - 1,
    );
    pending.push({ id, atMicros });
    pending.sort((one, other) => one.atMicros - other.atMicros);
  };
  world.messages().forEach(plan);
  world.recordTo((record) => {
    records.push(record);
    const isRescued = record.kind === 'deliver' && rescued.has(messageIdOf(record.message));
    if (isRescued || (record.kind !== 'timer' && consequences.has(record.cause)))
      consequences.add(record.index);
    record.sent.forEach(plan);
  });
  for (;;) {
    if (world.eventCount % EVENTS_PER_YIELD === 0) yield;
    if (world.step(Math.min(pending[0]?.atMicros ?? untilMicros, untilMicros))) continue;
    const next = pending.shift();
    if (next === undefined || next.atMicros >= untilMicros) return records;
    world.moveTo(next.atMicros);
    if (world.message(next.id))
      world.intervene(world.entryFor({ kind: 'deliverNow', message: next.id }), []);
  }
}

/** Groups messages into suspects: lost or late messages of one type on one link. */
export const groupSuspectMessages = (messages: readonly MessageInFlight[]): readonly Suspect[] =>
  groupBy(messages, (each) => `${linkAndTypeKeyOf(each)} ${isLostAtRandom(each)}`);

/**
 * Finds a minimal set of suspects whose delivery makes the events up to `untilMicros` pass `isCured`, and returns their
 * messages. Returns none if even delivering all of them does not. If the votes of n2 and n4 were lost and either would
 * have made a quorum, the first suspect is cleared and the other is blamed.
 */
export function* findCulpritMessages(
  { fork }: MessageFaultSearch,
  all: readonly Suspect[],
  untilMicros: Micros,
  isCured: (records: readonly EventRecord[]) => boolean,
): InterruptibleTask<readonly MessageInFlight[]> {
  if (all.length === 0) return [];
  const suspects = all.slice(-MAX_SUSPECTS);
  const world = fork();
  const firstEvent = Math.min(...suspects.flat().map(({ cause }) => cause));
  while (world.eventCount < firstEvent && world.step(untilMicros))
    if (world.eventCount % EVENTS_PER_YIELD === 0) yield;
  const start = world.checkpoint();
  function* isCuredBy(rescued: readonly Suspect[]): InterruptibleTask<boolean> {
    world.restore(start);
    world.cancelScript();
    return isCured(yield* simulateRescue(world, rescued.flat(), untilMicros));
  }
  try {
    if (!(yield* isCuredBy(suspects))) return [];
    let needed = suspects;
    for (const suspect of suspects) {
      const others = needed.filter((each) => each !== suspect);
      if (others.length > 0 && (yield* isCuredBy(others))) needed = others;
    }
    return needed.flat();
  } catch (error) {
    // A message that is delivered after all can overtake others, which a protocol that assumes FIFO links may reject.
    if (error instanceof ScenarioError) return [];
    throw error;
  }
}

/** The input of a search for the lost or late messages that caused something. */
export interface MessageFaultSearch {
  /** Returns a new copy of the world as it was just after the action. */
  readonly fork: () => World;
  /** The lossy or slow links, including those of clients. */
  readonly network: BadNetwork;
  readonly messageFaults: readonly MessageInFlight[];
  readonly records: readonly EventRecord[];
}

/**
 * Returns the lost or late messages without which a timer would not have fired. If `noteId` is given, it is enough that
 * the timer would not have emitted that note.
 */
export function* findTimeoutCause(
  search: MessageFaultSearch,
  timeout: TimerFiredEvent,
  noteId: string | null,
): InterruptibleTask<readonly MessageInFlight[]> {
  const { messageFaults, records } = search;
  const { atMicros, cause, index, node, operation } = timeout;
  const lastDelivered = new Map<string, number>();
  for (const record of records)
    if (record.index < index && record.kind === 'deliver')
      lastDelivered.set(linkAndTypeKeyOf(record.message), record.message.sequence);
  const related = messageFaults.filter(
    (each) =>
      (each.diesAtMicros ?? each.sentAtMicros) < atMicros &&
      (each.from === node ||
        each.to === node ||
        (operation !== null && each.operation === operation)),
  );
  // A loss seldom matters once a later message of its type has come through.
  const isMissing = (each: MessageInFlight): boolean =>
    each.sequence > (lastDelivered.get(linkAndTypeKeyOf(each)) ?? 0);
  const setAtMicros = records.find((each) => each.index === cause)?.atMicros ?? 0;
  const recent = related.filter(({ arrivesAtMicros }) => arrivesAtMicros > setAtMicros);
  // The silence can be older than the timer. A detector may check its deadline every 50 ms and suspect a peer after
  // 300 ms, so most of the lost heartbeats precede the last setting of its timer.
  const awaited = related.filter((each) => each.to === node && isMissing(each));
  const isAverted = (events: readonly EventRecord[]): boolean =>
    !events.some(
      (each) =>
        each.kind === 'timer' &&
        (each.index > cause || each.atMicros === atMicros) &&
        each.node === node &&
        each.timer === timeout.timer &&
        (noteId === null || noteIdsOf(each).includes(noteId)),
    );
  // Try the likeliest set of suspects first.
  for (const messages of [recent.filter(isMissing), recent, awaited]) {
    const suspects = groupSuspectMessages(messages.slice(-MAX_SUSPECT_MESSAGES)).toSorted(
      (one, other) => (one.at(-1)?.cause ?? 0) - (other.at(-1)?.cause ?? 0),
    );
    const blamed = yield* findCulpritMessages(search, suspects, atMicros, isAverted);
    if (blamed.length === 0) continue;
    // Also blame the earlier losses on the same link. Delivering the last of three lost heartbeats would have been
    // enough, but the silence began with the first.
    const streams = blamed.filter(isLostAtRandom).map(linkAndTypeKeyOf);
    return related.filter(
      (each) =>
        blamed.includes(each) ||
        (isLostAtRandom(each) &&
          awaited.includes(each) &&
          streams.includes(linkAndTypeKeyOf(each))),
    );
  }
  return [];
}
