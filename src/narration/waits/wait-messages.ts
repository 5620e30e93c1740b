import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId, type MessageId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import {
  type EventRecord,
  fractionTravelled,
  type MessageInFlight,
  messageIdOf,
  messagesEndedBy,
} from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { type CriticalPath, departureMicrosOf } from './critical-path.ts';
import type { CriticalPathQuorum, MessageArrival } from './path-quorums.ts';
import type { MessageDuringWait } from './request-wait.ts';

/**
 * A request's messages are traced for at most this many events after it ends, or after it starts if it is unanswered.
 */
const FOLLOWED_EVENTS = 3_000;

/** A message, and the event in which it arrived or was lost. */
interface Flight {
  readonly message: MessageInFlight;
  readonly end?: EventRecord;
}

/** Returns the message whose arrival made a node send another, at once or after a disk write. */
const triggerOf = ({ records }: Run, { cause }: MessageInFlight): MessageInFlight | undefined => {
  const sending = records.at(cause);
  const handling = sending?.kind === 'diskDone' ? records.at(sending.cause) : sending;
  return handling?.kind === 'deliver' ? handling.message : undefined;
};

const awaitsDisk = ({ effects, sent }: EventRecord): boolean =>
  effects.some(({ kind }) => kind === 'persist') &&
  effects.filter(({ kind }) => kind === 'send' || kind === 'reply').length > sent.length;

/** Collects the given messages, the rest of their broadcasts, the request's own messages, and the answers to all those. */
const collectFlights = (
  run: Run,
  { completedByEvent, id, invokedByEvent }: OperationRecord,
  given: readonly MessageInFlight[],
): { readonly flights: readonly Flight[]; readonly finalEventCount: number } => {
  const pending = new Map(given.map((message) => [messageIdOf(message), message]));
  const flights: Flight[] = [];
  const broadcasts = new Map(given.map(({ cause, message }) => [cause, message.type]));
  /** The received messages whose answers are waiting for a disk write, keyed by the event that began the write. */
  const unanswered = new Map<number, MessageInFlight>();
  const isDirect = ({ cause, message, operation, to }: MessageInFlight): boolean =>
    cause <= (completedByEvent ?? cause) &&
    (operation === id || (isServerId(to) && broadcasts.get(cause) === message.type));
  const limit = (completedByEvent ?? invokedByEvent) + FOLLOWED_EVENTS;
  for (const event of run.records.between(invokedByEvent, Math.min(run.eventCount, limit))) {
    for (const message of messagesEndedBy(event))
      if (pending.delete(messageIdOf(message))) flights.push({ message, end: event });
    const isQuestion =
      event.kind === 'deliver' && isServerId(event.message.to) && isDirect(event.message);
    const question = isQuestion
      ? event.message
      : event.kind === 'diskDone'
        ? unanswered.get(event.cause)
        : undefined;
    for (const message of event.sent)
      if (isDirect(message) || message.to === question?.from)
        pending.set(messageIdOf(message), message);
    if (isQuestion && awaitsDisk(event)) unanswered.set(event.index, event.message);
    if (event.kind === 'diskDone' && event.sent.length > 0) unanswered.delete(event.cause);
    const isSettled = pending.size === 0 && unanswered.size === 0;
    if (isSettled && event.index >= (completedByEvent ?? limit))
      return { flights, finalEventCount: event.index + 1 };
  }
  if (run.eventCount >= limit) return { flights, finalEventCount: limit };
  // Prefer the world's current version of a message in flight, because an action may have delayed it since it was sent.
  const present = new Map(run.world.messages().map((message) => [messageIdOf(message), message]));
  for (const [messageId, sent] of pending)
    flights.push({ message: present.get(messageId) ?? sent });
  return { flights, finalEventCount: Number.POSITIVE_INFINITY };
};

/** Whether a message is a late answer: its receiver's quorum was completed without its sender, before it arrived. */
const isLate = (
  { end, message: { from, message, to } }: Flight,
  quorums: readonly CriticalPathQuorum[],
): boolean => {
  const quorum = quorums.findLast(({ node, types }) => node === to && types.includes(message.type));
  if (quorum === undefined || quorum.members.includes(from) || !isServerId(from)) return false;
  return end === undefined || (end.kind === 'deliver' && end.index > quorum.event);
};

const timesOf = (
  { end, message }: Flight,
  nowMicros: Micros,
): Pick<MessageDuringWait, 'status' | 'fromMicros' | 'toMicros' | 'progress'> => {
  const toMicros = Math.min(message.arrivesAtMicros, end?.atMicros ?? nowMicros);
  return {
    status: end === undefined ? 'in-flight' : end.kind === 'deliver' ? 'delivered' : 'lost',
    fromMicros: Math.min(departureMicrosOf(message), toMicros),
    toMicros,
    progress: end?.kind === 'deliver' ? 1 : fractionTravelled(message, toMicros),
  };
};

const describeFlight = (
  run: Run,
  flight: Flight,
  role: MessageDuringWait['role'],
): MessageDuringWait => {
  const { delayed, from, message, to } = flight.message;
  const times = timesOf(flight, run.nowMicros);
  // Draw a late answer up to its actual delivery. If it was held on the way, it would otherwise seem to arrive before
  // its quorum completed.
  const toMicros = role === 'late' ? (flight.end?.atMicros ?? run.nowMicros) : times.toMicros;
  return {
    id: messageIdOf(flight.message),
    from,
    to,
    label: run.protocol.describeMessage(message).label,
    role,
    ...times,
    toMicros,
    isDelayed: delayed !== undefined || toMicros > times.toMicros,
  };
};

/** Describes a delivered message that is not on the critical path, and that no quorum counted. */
export const describeDelivery = (run: Run, end: MessageArrival): MessageDuringWait =>
  describeFlight(run, { message: end.message, end }, 'other');

/**
 * Lists the messages of a request's diagram, in the order in which they were sent. Also returns the last event that
 * they reach, and the event count from which the list no longer changes.
 */
export const listMessagesDuringWait = (
  run: Run,
  request: OperationRecord,
  { events, steps }: CriticalPath,
  quorums: readonly CriticalPathQuorum[],
): {
  readonly messages: readonly MessageDuringWait[];
  readonly lastEvent: number;
  readonly finalEventCount: number;
} => {
  const critical = new Map(
    steps.flatMap((step) => ('message' in step ? [[step.message, step] as const] : [])),
  );
  const counted = quorums
    .flatMap(({ answers }) => answers)
    .flatMap(({ message }) => {
      const question = triggerOf(run, message);
      return question?.from === message.to ? [question, message] : [message];
    })
    .filter(({ cause }) => cause >= request.invokedByEvent);
  const countedIds = new Set(counted.map(messageIdOf));
  const roleOf = (id: MessageId, flight: Flight): MessageDuringWait['role'] => {
    if (critical.has(id)) return 'critical';
    if (countedIds.has(id)) return 'counted';
    return isLate(flight, quorums) ? 'late' : 'other';
  };
  const given = [...events.slice(1).flatMap(messagesEndedBy), ...counted];
  const { finalEventCount, flights } = collectFlights(run, request, given);
  const messages = flights
    .map((flight): MessageDuringWait => {
      const id = messageIdOf(flight.message);
      const message = describeFlight(run, flight, roleOf(id, flight));
      return { ...message, toMicros: critical.get(id)?.toMicros ?? message.toMicros };
    })
    .sort((one, other) => one.fromMicros - other.fromMicros || one.toMicros - other.toMicros);
  const lastEvent = Math.max(...flights.map(({ end }) => end?.index ?? run.eventCount - 1));
  return { messages, lastEvent, finalEventCount };
};
