import { consoleLinesOf, isConsoleNote } from '../../sim/machine/console-notes.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import { withoutStoryId } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The header line of an exported run. */
export interface JsonLinesHead {
  readonly format: 'quorate-run';
  readonly version: 1;
  readonly scenario: Scenario;
  /** The number of events that follow. */
  readonly events: number;
  /** The run's fingerprint after the last event. */
  readonly fingerprint: string;
}

const messageOf = (message: MessageInFlight) => ({
  id: messageIdOf(message),
  from: message.from,
  to: message.to,
  sentAtMicros: message.sentAtMicros,
  arrivesAtMicros: message.arrivesAtMicros,
  ...(message.diesAtMicros === null
    ? {}
    : { diesAtMicros: message.diesAtMicros, lossReason: message.lossReason }),
  content: message.message,
});

/** Returns the fields specific to an event's kind. */
const particulars = (record: EventRecord): Readonly<Record<string, unknown>> => {
  switch (record.kind) {
    case 'start':
      return { incarnation: record.incarnation };
    case 'deliver':
      return { message: messageIdOf(record.message) };
    case 'lost':
      return { message: messageIdOf(record.message), reason: record.reason };
    case 'timer':
      return { timer: record.timer, byHand: record.byHand };
    case 'diskDone':
      return { stored: record.stored };
    case 'intervention':
      return {
        intervention: record.entry.intervention,
        ...(record.selected === undefined ? {} : { met: record.selected.met }),
        ...(record.skipped !== undefined && { skipped: record.skipped }),
        destroyed: record.destroyed.map(messageIdOf),
      };
    case 'operation':
    case 'peersChanged':
      return {};
  }
};

/** Formats an event as a line of JSON, including its node, cause and sent messages. */
export const eventLine = (record: EventRecord, told: string): string =>
  JSON.stringify({
    event: record.index,
    atMicros: record.atMicros,
    kind: record.kind,
    node: record.node,
    cause: record.cause < 0 ? null : record.cause,
    operation: record.operation,
    ...particulars(record),
    sent: record.sent.map(messageOf),
    state: record.after?.value ?? null,
    text: told,
    ...(record.effects.some(isConsoleNote) && { console: consoleLinesOf(record) }),
  });

/**
 * Yields a run as JSON Lines, with line breaks: the header, then one line per event. `tell` returns
 * an event's narration.
 */
export function* jsonLines(
  head: Pick<JsonLinesHead, 'scenario' | 'events' | 'fingerprint'>,
  records: Iterable<EventRecord>,
  tell: (record: EventRecord) => string,
): Generator<string, void> {
  const first: JsonLinesHead = {
    format: 'quorate-run',
    version: 1,
    ...head,
    scenario: withoutStoryId(head.scenario),
  };
  yield `${JSON.stringify(first)}\n`;
  for (const record of records) yield `${eventLine(record, tell(record))}\n`;
}
