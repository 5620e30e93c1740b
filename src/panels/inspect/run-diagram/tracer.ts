import { originOf } from '../../../kit/figures/columns.ts';
import {
  type InterruptibleTask,
  LastDeliveryPerLink,
  quorumProofOf,
} from '../../../narration/index.ts';
import type { MessageId } from '../../../sim/data/identifiers.ts';
import { effectsByKind } from '../../../sim/machine/effects-by-kind.ts';
import type { MessageDescription } from '../../../sim/protocol/descriptions.ts';
import type { WorldView } from '../../../sim/protocol/world-view.ts';
import { type EventRecord, messageIdOf, messagesEndedBy } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { listLifelineBoxes } from './boxes.ts';
import { findCutOffGroups, isFaultWithColumn } from './faults.ts';
import type { CutOffGroups } from './model.ts';
import type { RunPositionFacts } from './moment.ts';
import type { MessageTrace, TracedEvent, TracedMessage } from './trace.ts';

/** The number of events read between two points at which building the diagram can yield. */
const BATCH_EVENTS = 64;
/** How many events before the diagram's first event are also read, to find the causes of later events. */
const EARLIER_EVENTS = 400;
const MAX_LABEL_LENGTH = 28;

/** A message in flight. It is mutable, because a later event decides whether it is delivered or lost. */
type OpenMessage = { -readonly [Key in keyof TracedMessage]: TracedMessage[Key] };

/**
 * Uses a message's long label if that is short enough, because a column heading has more room than a message on the
 * stage.
 */
const withFullLabel = (description: MessageDescription): MessageDescription => {
  const { label, longLabel = label } = description;
  return longLabel.length > MAX_LABEL_LENGTH ? description : { ...description, label: longLabel };
};

/** Links the events and messages of a run. Its trace grows with the run, so each event is read and described once. */
export class MessageTracer {
  readonly firstEvent: number;
  readonly #run: Run;
  readonly #steps: TracedEvent[] = [];
  readonly #messages = new Map<MessageId, TracedMessage>();
  readonly #inFlight = new Map<MessageId, OpenMessage>();
  /** Maps the index of each delivery event to the message that it delivered. */
  readonly #delivered = new Map<number, TracedMessage | undefined>();
  readonly #deliveries = new LastDeliveryPerLink();
  readonly #cutOffs = new Map<number, CutOffGroups>();
  #start: WorldView | undefined;
  #endEvent: number;
  #revision: number;

  constructor(run: Run, firstEvent: number) {
    this.firstEvent = firstEvent;
    this.#run = run;
    this.#endEvent = Math.max(0, firstEvent - EARLIER_EVENTS);
    this.#revision = run.records.revision;
  }

  /** The index of the first event that the tracer has not read. */
  get endEvent(): number {
    return this.#endEvent;
  }

  /** The cluster before the first event. */
  get start(): WorldView {
    this.#start ??= this.#run.fork(this.firstEvent);
    return this.#start;
  }

  /**
   * Returns whether every event that the tracer has read is in the past of `moment`. That is false if it has read
   * beyond the moment, or if an action has since replaced some of those events.
   */
  canExtendTo({ eventCount }: RunPositionFacts): boolean {
    const keptEvents = this.#run.records.keptSince(this.#revision);
    return Math.max(this.#endEvent, this.firstEvent) <= Math.min(eventCount, keptEvents);
  }

  /** Returns the groups of nodes that are cut off after an event that the tracer has read. */
  cutOffAfter(event: number): CutOffGroups {
    const cutOff = this.#cutOffs.get(event) ?? findCutOffGroups(this.#run.fork(event + 1));
    this.#cutOffs.set(event, cutOff);
    return cutOff;
  }

  /**
   * Reads the run's events up to `moment`, but at most `maxEvents` after the first event. The returned trace is valid
   * only until the next call.
   */
  *extendTo(moment: RunPositionFacts, maxEvents: number): InterruptibleTask<MessageTrace> {
    const { records } = this.#run;
    const endEvent = Math.min(moment.eventCount, this.firstEvent + maxEvents);
    this.#revision = records.revision;
    while (this.#endEvent < endEvent) {
      const batchEnd = Math.min(endEvent, this.#endEvent + BATCH_EVENTS);
      for (const event of [...records.between(this.#endEvent, batchEnd)]) this.#add(event);
      this.#endEvent = batchEnd;
      yield;
    }
    // A message in flight to a crashed server counts as lost. Recompute that on every call, because the server may
    // restart before the message arrives.
    for (const message of this.#inFlight.values())
      message.isLost = message.sent.lossReason !== null || moment.crashed.includes(message.sent.to);
    return {
      ...moment,
      firstEvent: this.firstEvent,
      steps: this.#steps,
      messages: [...this.#messages.values()],
      find: this.#find,
    };
  }

  readonly #find: MessageTrace['find'] = (sent) =>
    this.#messages.get(messageIdOf({ ...sent, copy: 0 }));

  #add(event: EventRecord): void {
    this.#endMessages(event);
    if (event.kind === 'deliver') {
      this.#delivered.set(event.index, this.#find(event.message));
      this.#deliveries.take(event.message);
    }
    const isShown = event.index >= this.firstEvent;
    const sends: TracedMessage[] = [];
    const step = {
      event,
      isFault: isShown && isFaultWithColumn(this.#run, event),
      trigger: this.#delivered.get(originOf(event)),
      sends,
      quorum: this.#findQuorum(event),
      boxes: isShown ? listLifelineBoxes(this.#run, event) : [],
    };
    for (const sent of event.sent.filter(({ copy }) => copy === 0)) {
      const description = withFullLabel(this.#run.protocol.describeMessage(sent.message));
      const id = messageIdOf(sent);
      const message = { ...description, id, sent, step, isLost: false, endEvent: Infinity };
      this.#messages.set(id, message);
      this.#inFlight.set(id, message);
      sends.push(message);
    }
    this.#steps.push(step);
  }

  #endMessages(event: EventRecord): void {
    for (const id of messagesEndedBy(event).map(messageIdOf)) {
      const message = this.#inFlight.get(id);
      if (message === undefined) continue;
      message.isLost = event.kind !== 'deliver';
      message.endEvent = event.index;
      this.#inFlight.delete(id);
    }
  }

  #findQuorum(event: EventRecord): readonly TracedMessage[] {
    if (event.kind !== 'deliver') return [];
    const { notes } = effectsByKind(event.effects);
    const proof = quorumProofOf(this.#run.protocol, event, notes, this.#deliveries);
    return proof?.messages.flatMap((sent) => this.#find(sent) ?? []) ?? [];
  }
}
