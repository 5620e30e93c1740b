import { findStandstill } from '../../sim/run/by-hand.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { InterventionKind } from '../../sim/scenario/intervention.ts';
import { withoutRoutine } from '../cluster/routine-messages.ts';
import { listWaiting } from './waiting.ts';

/** A message that the stage shows by hand. A `delivered` one has arrived in the last move. */
export interface MessageShown {
  readonly message: MessageInFlight;
  /** The protocol's label, such as `vote denied`. */
  readonly label: string;
  readonly state: 'waiting' | 'stale' | 'lost' | 'delivered';
  /** Whether it waits, and its receiver would send a message to a server. */
  readonly isAnswered: boolean;
}

/** These begin a new part of a figure, in which the earlier losses would be clutter. */
const NEW_PARTS: readonly InterventionKind[] = [
  'awaitTimer',
  'fireTimer',
  'heal',
  'operation',
  'restart',
];

const MAX_LOSSES = 8;

/** Returns the messages that an event destroys or loses. */
export const lossesIn = (record: EventRecord): readonly MessageInFlight[] => {
  if (record.kind === 'lost') return [{ ...record.message, lossReason: record.reason }];
  return record.kind === 'intervention' ? record.destroyed : [];
};

/** Lists the messages that wait, oldest first, then those that were lost lately, and then those of the last move. */
export const listMessagesShown = (run: Run): readonly MessageShown[] => {
  const { eventCount, protocol, records } = run;
  const actions = run.interventions.filter(({ index }) => index < eventCount);
  const move = actions.find(({ atMicros }) => atMicros === actions.at(-1)?.atMicros);
  const part = actions.findLast(({ entry }) => NEW_PARTS.includes(entry.intervention.kind));
  const partEvent = Math.max(part?.index ?? 0, findStandstill(run, eventCount)?.index ?? 0);
  const moveEvent = move?.index ?? eventCount;
  // A crashed server says by itself why nothing reaches it.
  const losses = [...records.between(partEvent, eventCount)].flatMap((record) =>
    lossesIn(record).filter(
      ({ lossReason }) => lossReason !== 'receiver-down' || record.index >= moveEvent,
    ),
  );
  // The user's own drop leaves a cross even on a heartbeat.
  const important = withoutRoutine(protocol, losses);
  const shownLosses = losses.filter(
    (each) => each.lossReason === 'dropped' || important.includes(each),
  );
  const show = (
    message: MessageInFlight,
    state: MessageShown['state'],
    isAnswered = false,
  ): MessageShown => ({
    message,
    label: protocol.describeMessage(message.message).label,
    state,
    isAnswered,
  });
  return [
    ...listWaiting(run).map(({ isAnswered, isStale, message }) =>
      show(message, isStale ? 'stale' : 'waiting', isAnswered),
    ),
    ...shownLosses.slice(-MAX_LOSSES).map((message) => show(message, 'lost')),
    ...[...records.between(moveEvent, eventCount)].flatMap((each) =>
      each.kind === 'deliver' ? show(each.message, 'delivered') : [],
    ),
  ];
};
