import { Columns } from '../../../kit/figures/columns.ts';
import { isLinkChangeSuperseded } from '../../../narration/text.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { FigureColour } from '../../../sim/protocol/figure.ts';
import {
  type EventRecord,
  type InterventionRecord,
  messagesEndedBy,
} from '../../../sim/run/record.ts';
import type { InterventionKind } from '../../../sim/scenario/intervention.ts';
import type { DiagramSizeLimits } from './extent.ts';
import type {
  ArrowEndpoint,
  LifelineMark,
  LifelineNote,
  RunDiagramColumn,
  ServerUpDownMark,
} from './model.ts';
import type { LifelineNotesByEvent } from './notes.ts';
import type { MessagesToDraw } from './select.ts';
import type { MessageTrace, TracedEvent, TracedMessage } from './trace.ts';

const STATUS_MARKS: Partial<Record<InterventionKind, ServerUpDownMark['kind']>> = {
  kill: 'crash',
  removeNode: 'crash',
  pause: 'pause',
  restart: 'start',
  resume: 'start',
  addNode: 'start',
};

/** A repeated message that is not drawn itself, but is counted in the heading of the drawn message `into`. */
export interface FoldedRetry {
  readonly message: TracedMessage;
  readonly into: TracedMessage;
  readonly isLater: boolean;
}

/** The events and messages in one column of the message diagram, before its heading is written. */
export interface ColumnContents {
  readonly kind: RunDiagramColumn['kind'];
  /** The event that started the column. */
  readonly event: EventRecord;
  readonly marks: LifelineMark[];
  readonly faults: InterventionRecord[];
  readonly messages: TracedMessage[];
  readonly retries: FoldedRetry[];
}

/**
 * Returns a message's colour, from its value or else its epoch (term, view or ballot). Unlike on the stage, a refusal
 * is not red, because the diagram reserves red for violations and other damage.
 */
export const messageColourOf = ({ epoch, value }: TracedMessage): FigureColour =>
  value === undefined ? { epoch } : { value };

const isReplaced = (
  { atMicros, entry, index }: InterventionRecord,
  faults: readonly InterventionRecord[],
): boolean =>
  isLinkChangeSuperseded(
    entry.intervention,
    faults.flatMap((each) =>
      each.atMicros === atMicros && each.index > index ? each.entry.intervention : [],
    ),
  );

/**
 * Assigns a trace's selected messages, text boxes and faults to the diagram's columns, until the limit on columns or
 * arrows is reached.
 */
export class ColumnBuilder {
  readonly columns: ColumnContents[] = [];
  /** The index of the first event that was not placed in a column. */
  readonly endEvent: number;
  readonly #order = new Columns();
  readonly #sentIn = new Map<TracedMessage | undefined, number>();
  readonly #retried: ReadonlySet<TracedMessage>;
  #lastFault = 0;
  #lastReply = -1;

  constructor(
    { find, firstEvent, steps }: MessageTrace,
    notes: LifelineNotesByEvent,
    { drawn, folded }: MessagesToDraw,
    limits: DiagramSizeLimits,
  ) {
    this.#retried = new Set(folded.values());
    this.endEvent = firstEvent;
    const faults = steps.flatMap(({ event, isFault }) =>
      isFault && event.kind === 'intervention' ? event : [],
    );
    for (const step of steps) {
      if (this.columns.length >= limits.columns || this.#sentIn.size >= limits.arrows) break;
      const { event, sends } = step;
      this.endEvent = event.index + 1;
      if (event.kind === 'intervention' && step.isFault && !isReplaced(event, faults))
        this.#addFault(event);
      for (const sent of messagesEndedBy(event)) this.#addEnd(find(sent), event);
      this.#addNotes(notes.get(event.index) ?? [], step);
      for (const message of sends) {
        const into = folded.get(message);
        if (into) this.#addRetry(message, into);
        else if (drawn.has(message)) this.#addSend(message);
      }
    }
    for (const [message, column] of this.#sentIn)
      if (message && message.endEvent >= this.endEvent)
        this.#addArrowMark(column, 'in flight', message, this.endEvent);
  }

  #columnAt(index: number, kind: RunDiagramColumn['kind'], event: EventRecord): ColumnContents {
    const column = this.columns[index] ?? {
      kind,
      event,
      marks: [],
      faults: [],
      messages: [],
      retries: [],
    };
    this.columns[index] = column;
    return column;
  }

  #addArrowMark(
    column: number,
    kind: ArrowEndpoint['kind'],
    message: TracedMessage,
    event: number,
  ) {
    const node = kind === 'send' ? message.sent.from : message.sent.to;
    const colour = messageColourOf(message);
    const isRefusal = message.family === 'refusal';
    this.columns[column]?.marks.push({ kind, event, node, message: message.id, colour, isRefusal });
  }

  #addFault(event: InterventionRecord): void {
    const action = event.entry.intervention;
    this.#lastFault = this.#order.begin(null, `${action.kind} at ${event.atMicros}`);
    const { faults, marks } = this.#columnAt(this.#lastFault, 'fault', event);
    faults.push(event);
    const kind = STATUS_MARKS[action.kind];
    if (kind && 'node' in action) marks.push({ kind, event: event.index, node: action.node });
  }

  #addEnd(message: TracedMessage | undefined, event: EventRecord): void {
    const start = this.#sentIn.get(message);
    if (message === undefined || start === undefined) return;
    const { lossReason, to } = message.sent;
    if (event.kind === 'deliver') {
      const column = this.#order.advance(to, start);
      if (!isServerId(to)) this.#lastReply = Math.max(this.#lastReply, column);
      this.#addArrowMark(column, 'delivered', message, event.index);
      return;
    }
    const isDropped = event.kind === 'intervention' && event.entry.intervention.kind === 'drop';
    // A message that was dropped, or doomed when it was sent, is marked as lost in its own column. Any other loss was
    // caused by a later fault, and must not be drawn before that fault.
    const column = isDropped || lossReason !== null ? start : Math.max(start, this.#lastFault);
    this.#addArrowMark(column, 'lost', message, event.index);
  }

  #addNotes(notes: readonly LifelineNote[], step: TracedEvent): void {
    let column: number | undefined;
    for (const note of notes) {
      // Put a violation's box in the last column, so that it comes after all the events that caused it.
      if (note.kind === 'harm' && this.columns.length > 0)
        column = this.#order.advance(note.node, this.columns.length - 1);
      column ??= this.#columnOfNote(note, step);
      this.#columnAt(column, 'timeout', step.event).marks.push(note);
    }
  }

  #columnOfNote({ node, text }: LifelineNote, { event, trigger }: TracedEvent): number {
    const last = this.columns.at(-1);
    const followsFault = last?.kind === 'fault' && last.event.atMicros === event.atMicros;
    if (this.#sentIn.has(trigger) || followsFault) return this.#order.advance(node);
    // When the same timer fires at several servers, their boxes share a column, even if the first server has already
    // sent its messages.
    return this.#order.begin(
      node,
      `note ${event.kind === 'timer' ? event.timer : text}`,
      Math.max(this.columns.length - 2, this.#lastFault),
    );
  }

  #addSend(message: TracedMessage): void {
    const { epoch, family, sent, step } = message;
    const { event, trigger } = step;
    const isRequest = event.kind === 'operation';
    const key = `${sent.message.type} ${epoch} ${family === 'heartbeat'} ${family === 'client'} ${isRequest}`;
    // The earliest column allowed. It follows the last reply to a client, so that a request sent after that reply does
    // not look concurrent with it.
    const least = Math.max(this.columns.length - 1, this.#lastReply + 1);
    const column = this.#order.send(event.index, sent.from, key, this.#sentIn.get(trigger), least);
    this.#columnAt(column, isRequest ? 'request' : 'round', event).messages.push(message);
    this.#sentIn.set(message, column);
    this.#addArrowMark(column, 'send', message, event.index);
  }

  #addRetry(message: TracedMessage, into: TracedMessage): void {
    const column = this.#sentIn.get(into) ?? 0;
    // The retry counts as "later" if a following column has anything other than replies that were themselves retried. A
    // request and its replies repeat together, so those replies do not separate the retry from its original.
    const isLater = this.columns
      .slice(column + 1)
      .some(
        ({ messages }) => !messages.some((each) => this.#retried.has(each) && each.step.trigger),
      );
    this.columns[column]?.retries.push({ message, into, isLater });
  }
}
