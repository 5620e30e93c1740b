import { originOf } from '../../../kit/figures/columns.ts';
import { isFreePlay } from '../../../protocols/free-play.ts';
import type { MessageId } from '../../../sim/data/identifiers.ts';
import type { MessageDescription } from '../../../sim/protocol/descriptions.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isNamedFault } from './faults.ts';

const MAX_EVENTS = 10_000;
/** How far before the first action the causes of later events are sought. */
const EARLIER_EVENTS = 400;
const MAX_LABEL_LENGTH = 28;

/** A message with its cause and its fate. */
export interface TracedMessage extends MessageDescription {
  readonly id: MessageId;
  readonly sent: MessageInFlight;
  /** The step that sent it. */
  readonly step: Step;
  readonly isLost: boolean;
  /** The event in which it arrived or was lost. Infinite while it is in flight. */
  readonly endEvent: number;
}

/** An event with the messages that it received and sent. */
export interface Step {
  readonly event: EventRecord;
  /** Set for a fault or a repair that gets a column. */
  readonly isFault: boolean;
  /** For a completed disk write, the message that caused the write. */
  readonly trigger: TracedMessage | undefined;
  readonly sends: readonly TracedMessage[];
}

/** The events of a run from shortly before its first action. */
export interface Trace {
  readonly run: Run;
  readonly firstEvent: number;
  readonly steps: readonly Step[];
  readonly messages: readonly TracedMessage[];
  /** Looks up a message. A duplicate counts as its original. */
  readonly find: (sent: MessageInFlight) => TracedMessage | undefined;
}

/** Returns the messages that arrived or were lost in an event. */
export const endedBy = (event: EventRecord): readonly MessageInFlight[] => {
  if (event.kind === 'intervention') return event.destroyed;
  return 'message' in event ? [event.message] : [];
};

/** In free play, an action at time 0 is part of the setup. */
const findFirstAction = ({ eventCount, firstEventCount, interventions, scenario }: Run): number =>
  interventions.find(
    ({ atMicros, index }) => index < eventCount && (atMicros > 0 || !isFreePlay(scenario)),
  )?.index ?? firstEventCount;

/** A heading has more room than a message on the stage. */
const withFullLabel = (description: MessageDescription): MessageDescription => {
  const { label, longLabel = label } = description;
  return longLabel.length > MAX_LABEL_LENGTH ? description : { ...description, label: longLabel };
};

/** Links the events and messages of a run, up to its current moment. */
export const traceRun = (run: Run): Trace => {
  const firstEvent = findFirstAction(run);
  const events = [
    ...run.records.between(
      Math.max(0, firstEvent - EARLIER_EVENTS),
      Math.min(run.eventCount, firstEvent + MAX_EVENTS),
    ),
  ];
  const ends = new Map(
    events.flatMap((event) => endedBy(event).map((sent) => [messageIdOf(sent), event] as const)),
  );
  const messages = new Map<MessageId, TracedMessage>();
  const find: Trace['find'] = (sent) => messages.get(messageIdOf({ ...sent, copy: 0 }));
  const triggers = new Map<number, TracedMessage | undefined>();
  const steps = events.map((event): Step => {
    if (event.kind === 'deliver') triggers.set(event.index, find(event.message));
    const sends: TracedMessage[] = [];
    const isFault = event.index >= firstEvent && isNamedFault(run, event);
    const step = { event, isFault, trigger: triggers.get(originOf(event)), sends };
    for (const sent of event.sent.filter(({ copy }) => copy === 0)) {
      const id = messageIdOf(sent);
      const end = ends.get(id);
      const message = {
        ...withFullLabel(run.protocol.describeMessage(sent.message)),
        id,
        sent,
        step,
        isLost: end
          ? end.kind !== 'deliver'
          : sent.lossReason !== null ||
            (run.world.nodeIds.includes(sent.to) && run.world.node(sent.to).status === 'down'),
        endEvent: end?.index ?? Infinity,
      };
      messages.set(id, message);
      sends.push(message);
    }
    return step;
  });
  return { run, firstEvent, steps, messages: [...messages.values()], find };
};
