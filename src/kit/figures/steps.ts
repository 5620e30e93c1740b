import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import { Columns, originOf } from './columns.ts';
import type { StepPoint } from './positions.ts';

/** A message with its place in a sequence diagram. */
export interface PlacedMessage {
  readonly sent: MessageInFlight;
  readonly step: number;
  readonly start: StepPoint;
  /** Null while it is in flight. */
  end: StepPoint | null;
  isLost: boolean;
}

/** Returns a message's phase, or null to hide it. `answersHidden` is true for a reply to a hidden message. */
export type PhaseOf = (sent: MessageInFlight, answersHidden: boolean) => string | null;

/** Groups messages into communication steps, each of one phase. */
export class Steps {
  readonly #columns = new Columns();
  readonly phases: readonly string[] = this.#columns.keys;
  readonly messages = new Map<MessageId, PlacedMessage>();
  /** In the order of their events. */
  readonly points: StepPoint[] = [];
  readonly outages = new Map<NodeId, { readonly start: StepPoint; end: StepPoint | null }[]>();

  constructor(events: readonly EventRecord[], phaseOf: PhaseOf) {
    /** By event, the step in which its message was sent. Undefined if that is hidden. */
    const causes = new Map<number, number | undefined>();
    for (const event of events) {
      if (event.kind === 'deliver')
        causes.set(event.index, this.messages.get(messageIdOf(event.message))?.step);
      this.#addOutage(event);
      if ('message' in event) this.#addEnd(event.message, event);
      if (event.kind === 'intervention')
        for (const sent of event.destroyed) this.#addEnd(sent, event);
      const cause = causes.get(originOf(event));
      const starts = new Map<number, StepPoint>();
      for (const sent of event.sent) {
        const phase = phaseOf(sent, cause === undefined && causes.has(originOf(event)));
        if (phase === null) continue;
        const step = this.#columns.send(event.index, sent.from, phase, cause);
        const start = starts.get(step) ?? this.#add({ node: sent.from, step, isSend: true });
        starts.set(step, start);
        this.messages.set(messageIdOf(sent), { sent, step, start, end: null, isLost: false });
      }
    }
  }

  #add(point: StepPoint): StepPoint {
    this.points.push(point);
    return point;
  }

  #addOutage(event: EventRecord): void {
    const { node } = event;
    if (node === null) return;
    const addPoint = (): StepPoint => {
      const step = this.phases.length - 1;
      return this.#add({ node, step: step < 0 ? step : this.#columns.advance(node, step) });
    };
    const outages = this.outages.get(node) ?? [];
    const last = outages.at(-1);
    if (last?.end === null) {
      if (event.kind === 'start') last.end = addPoint();
    } else if (event.kind === 'intervention' && event.entry.intervention.kind === 'kill')
      this.outages.set(node, [...outages, { start: addPoint(), end: null }]);
  }

  #addEnd(sent: MessageInFlight, event: EventRecord): void {
    const placed = this.messages.get(messageIdOf(sent));
    if (placed === undefined) return;
    placed.isLost = event.kind !== 'deliver';
    const reaches = !placed.isLost || (event.kind === 'lost' && event.reason === 'receiver-down');
    const step = reaches ? this.#columns.advance(sent.to, placed.step) : placed.step;
    placed.end = this.#add({ node: sent.to, step, start: placed.start });
  }
}
