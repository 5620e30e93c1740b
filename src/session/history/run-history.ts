import {
  type CutLinks,
  hiddenSetupCutsOf,
  linkKey,
  nodeStatusAfterEvent,
} from '../../narration/cluster.ts';
import { eventNarrationOf } from '../../narration/text.ts';
import { isServerId, type MessageId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, MessageInFlight, NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';
import { type LinkChanges, sceneryOf } from '../../sim/scenario/link-condition.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { readWithinBudget } from '../playback/advance.ts';
import { bisectLast, type LifelineAppearance, Lifelines } from './lifelines.ts';
import { MessageTable } from './message-table.ts';
import { isEventEmphasised } from './moment-narration.ts';
import { NarratedEventCache } from './moment-records.ts';
import { type DerivedEventIndex, type EventIndexContext, eventDispatcherOf } from './run-reader.ts';
import type { IntervalSummary } from './summaries.ts';

/** The protocol members that a history uses. */
export type ProtocolPartsForHistory = Pick<
  Protocol,
  'narrate' | 'isLossFinal' | 'describeMessage' | 'describeNode'
>;

/** An intervention or an important narrated event. */
export interface NotableHistoryEvent {
  readonly event: number;
  /** The last event of a group of simultaneous link changes or destructions; otherwise the event itself. */
  readonly lastEvent: number;
  readonly atMicros: number;
  /** The node at which the event happened, or null for a cluster-wide event. */
  readonly node: NodeId | null;
  /** The node's epoch (term, view or ballot) just after the event, or null. */
  readonly epoch: number | null;
  readonly kind: 'intervention' | 'narrated';
  /** The kind of intervention, if it is a kind whose simultaneous events are merged into one entry. Otherwise null. */
  readonly links: 'cut' | 'mend' | 'destroy' | 'heal' | null;
  readonly important: boolean;
}

/**
 * An index of a run's messages, lifelines and narrated events. It can extend past the current time, so
 * views compare against the run's `eventCount`.
 */
export class RunHistory implements DerivedEventIndex {
  readonly messages = new MessageTable();
  readonly lifelines = new Lifelines();
  /** The cached records of narrated events. */
  readonly momentRecords = new NarratedEventCache();
  readonly #protocol: ProtocolPartsForHistory;
  /**
   * The row indexes in `messages` of the messages that were lost on arrival. Such a loss is not known when the message
   * is sent.
   */
  readonly lateLosses: number[] = [];
  readonly #quietCuts: CutLinks;
  readonly #scenery: LinkChanges;
  readonly #moments: number[] = [];
  readonly #keyMoments: NotableHistoryEvent[] = [];
  /**
   * The clients that were added because no client was idle, each with the event of its first request, or infinity
   * before that request.
   */
  readonly #joined: Map<NodeId, number>;
  /** The nodes separated by the link cuts of the last narrated event. */
  #parted: readonly NodeId[] = [];
  #eventCount = 0;
  #version = 0;

  constructor(
    protocol: ProtocolPartsForHistory,
    clients: Scenario['clients'] = [],
    quietCuts: CutLinks = new Set(),
    scenery: LinkChanges = [],
  ) {
    this.#scenery = scenery;
    this.#quietCuts = quietCuts;
    this.#protocol = protocol;
    this.#joined = new Map(
      clients.flatMap(({ byHand }, place) =>
        byHand === true ? [[`c${place + 1}`, Infinity]] : [],
      ),
    );
  }

  /** Makes an empty history start at a summary instead of at the first event. */
  startAt({ eventCount, atMicros, nodes }: IntervalSummary): void {
    this.#eventCount = eventCount;
    for (const [id, { state, status, incarnation }] of nodes) {
      this.lifelines.set(
        id,
        { status, incarnation, ...this.#lookOf(id, state) },
        eventCount - 1,
        atMicros,
      );
    }
  }

  /** The number of events indexed. */
  get eventCount(): number {
    return this.#eventCount;
  }

  /** Incremented when indexed data changes or is discarded, but not when data is appended. */
  get version(): number {
    return this.#version;
  }

  /**
   * The indexes of the narrated events, in order. They are plain numbers, because a long run has too many for an object
   * each.
   */
  get moments(): readonly number[] {
    return this.#moments;
  }

  /** The interventions and the important events among `moments`. */
  get keyMoments(): readonly NotableHistoryEvent[] {
    return this.#keyMoments;
  }

  /** Counts the narrated events among the first `eventCount` events. */
  momentsBefore(eventCount: number): number {
    return bisectLast(this.#moments, (event) => event < eventCount) + 1;
  }

  /** Returns the last event of the group of link changes that an event begins, or else the event itself. */
  lastEventOf(event: number): number {
    const moment = this.#keyMoments[bisectLast(this.#keyMoments, (each) => each.event <= event)];
    return moment?.event === event ? moment.lastEvent : event;
  }

  /**
   * Returns a message's last known event: its arrival or loss, or else its sending. Null if it is
   * unknown.
   */
  eventOfMessage(id: MessageId): number | null {
    const row = this.messages.row(this.messages.rowOfId(id));
    return row === null ? null : (row.endEvent ?? row.sentEvent);
  }

  /** Returns a node's epoch after `eventCount` events, or null. */
  epochAt(node: NodeId | null, eventCount: number): number | null {
    return node === null ? null : (this.lifelines.at(node, eventCount)?.epoch ?? null);
  }

  /**
   * Returns the fields that determine a node's colour after `eventCount` events: its epoch or, if it has none, its
   * tone.
   */
  hueAt(node: NodeId | null, eventCount: number): Pick<LifelineAppearance, 'epoch' | 'tone'> {
    return (node === null ? null : this.lifelines.at(node, eventCount)) ?? NO_HUE;
  }

  truncate(eventCount: number): void {
    this.#version += 1;
    this.#eventCount = eventCount;
    this.messages.truncate(eventCount);
    this.momentRecords.truncate(eventCount);
    this.lateLosses.length = 0;
    this.lifelines.truncate(eventCount);
    for (const [client, event] of this.#joined) {
      if (event >= eventCount) this.#joined.set(client, Infinity);
    }
    this.#moments.length = this.momentsBefore(eventCount);
    this.#keyMoments.length = bisectLast(this.#keyMoments, ({ event }) => event < eventCount) + 1;
    const last = this.#keyMoments.at(-1);
    if (last && last.lastEvent >= eventCount) {
      this.#popMoment();
      this.#pushMoment({ ...last, lastEvent: eventCount - 1 });
    }
  }

  take(record: EventRecord): void {
    this.#takeLife(record);
    this.#takeMessages(record);
    this.#takeMoment(record);
    this.#eventCount = record.index + 1;
  }

  #takeMoment(record: EventRecord): void {
    const told = eventNarrationOf(this.#protocol, record);
    if (told === null) return;
    const important = isEventEmphasised(this.#protocol, record);
    this.momentRecords.keep(record, important ? told.text : null);
    const { index, atMicros, node } = record;
    const intervention = record.kind === 'intervention' ? record.entry.intervention : null;
    const kind = intervention?.kind ?? null;
    if (
      intervention?.kind === 'cut' &&
      this.#quietCuts.has(linkKey(intervention.from, intervention.to))
    )
      return;
    const destroys = intervention && isDestruction(intervention) ? 'destroy' : null;
    const links = kind === 'cut' || kind === 'mend' || kind === 'heal' ? kind : destroys;
    const last = this.#keyMoments.at(-1);
    const isNext = last?.lastEvent === index - 1 && last.atMicros === atMicros;
    const parted = intervention === null ? [] : partedBy(intervention);
    const joins =
      last?.links === 'heal'
        ? this.#scenery.some((each) => isSameValue(each, intervention))
        : links !== null && last?.links === links;
    if (isNext && joins) {
      this.#popMoment();
      this.#pushMoment({ ...last, lastEvent: index });
      this.#parted = this.#parted.filter((id) => parted.includes(id));
      return;
    }
    if (intervention?.kind === 'operation' && this.#joined.get(intervention.client) === Infinity) {
      this.#joined.set(intervention.client, index);
      // The preceding cuts only put the new client on its side of a partition, so drop their entry and list just the
      // request.
      if (isNext && this.#parted.includes(intervention.client)) {
        this.#popMoment();
        this.#version += 1;
      }
    }
    this.#parted = parted;
    this.#pushMoment({
      event: index,
      lastEvent: index,
      atMicros,
      node,
      epoch: this.epochAt(node, index + 1),
      kind: kind === null ? 'narrated' : 'intervention',
      links,
      important,
    });
  }

  #pushMoment(moment: NotableHistoryEvent): void {
    this.#moments.push(moment.event);
    if (moment.kind === 'intervention' || moment.important) this.#keyMoments.push(moment);
  }

  #popMoment(): void {
    if (this.#moments.pop() === this.#keyMoments.at(-1)?.event) this.#keyMoments.pop();
  }

  #takeLife(record: EventRecord): void {
    const { node } = record;
    if (node === null) return;
    const latest = this.lifelines.latest(node);
    if (record.kind === 'start' && record.after) {
      this.#setLook(record, node, {
        status: 'up',
        incarnation: record.incarnation,
        ...this.#lookOf(node, record.after),
      });
      return;
    }
    if (latest === null) return;
    const status = nodeStatusAfterEvent(record, latest.status);
    if (record.after !== null && record.after !== record.before) {
      this.#setLook(record, node, {
        status,
        incarnation: latest.incarnation,
        ...this.#lookOf(node, record.after),
      });
    } else if (status !== latest.status) {
      this.#setLook(record, node, { ...latest, status });
    }
  }

  #setLook(record: EventRecord, node: NodeId, appearance: LifelineAppearance): void {
    this.lifelines.set(node, appearance, record.index, record.atMicros);
  }

  #lookOf(
    node: NodeId,
    state: NodeState,
  ): Pick<LifelineAppearance, 'state' | 'epoch' | 'tone' | 'leads'> {
    if (!isServerId(node)) {
      return { state: state.value, epoch: null, tone: undefined, leads: false };
    }
    const { epoch, tone, leads } = this.#protocol.describeNode(state);
    return { state: state.value, epoch, tone, leads };
  }

  #takeMessages(record: EventRecord): void {
    for (const message of record.sent) this.#rowFor(message, record.index);
    switch (record.kind) {
      case 'deliver':
        this.#takeDelivery(this.#rowFor(record.message), record);
        return;
      case 'lost': {
        const row = this.#rowFor(record.message);
        if (record.message.diesAtMicros === null) this.lateLosses.push(row);
        this.messages.lose(row, record.index, record.atMicros);
        return;
      }
      case 'intervention':
        this.#takeIntervention(record);
        return;
      case 'start':
      case 'timer':
      case 'diskDone':
      case 'operation':
      case 'peersChanged':
        return;
    }
  }

  #takeDelivery(row: number, record: EventRecord): void {
    // A message to a paused node is delivered later than its row expected, which changes indexed data.
    if (this.messages.row(row)?.endMicros !== record.atMicros) this.#version += 1;
    this.messages.deliver(row, record.index, record.atMicros);
  }

  #takeIntervention(record: Extract<EventRecord, { kind: 'intervention' }>): void {
    for (const message of record.destroyed) {
      this.messages.lose(this.#rowFor(message), record.index, record.atMicros);
    }
    if (record.destroyed.length > 0) this.#version += 1;
    const { intervention } = record.entry;
    if (intervention.kind === 'deliverNow') {
      this.messages.touch(this.messages.rowOfId(intervention.message));
    }
    if (intervention.kind !== 'delay') return;
    this.messages.postpone(this.messages.rowOfId(intervention.message), intervention.byMicros);
    this.#version += 1;
  }

  #rowFor(message: MessageInFlight, sentEvent: number = message.cause): number {
    const known = this.messages.rowOf(message);
    if (known >= 0) return known;
    const { epoch } = this.#protocol.describeMessage(message.message);
    return this.messages.add(message, sentEvent, epoch);
  }
}

/** Returns the nodes that an intervention disconnects. */
const partedBy = (intervention: Intervention): readonly NodeId[] => {
  if (intervention.kind === 'partition') return intervention.groups.flat();
  return intervention.kind === 'cut' ? [intervention.from, intervention.to] : [];
};

const begin = ({ protocol, scenario }: EventIndexContext): RunHistory =>
  new RunHistory(protocol, scenario.clients, hiddenSetupCutsOf(scenario), sceneryOf(scenario));

/** Returns a run's history, as far as it has been indexed. */
export const runHistoryOf = (run: Run): RunHistory => eventDispatcherOf(run).eventIndex(begin);

/** Resolves to the history once all known events are read, without blocking the page. Rejects on abort. */
export const wholeHistoryOf = async (run: Run, signal?: AbortSignal): Promise<RunHistory> => {
  const history = runHistoryOf(run);
  while (!readWithinBudget((most) => eventDispatcherOf(run).read(most))) {
    await new Promise((resolve) => setTimeout(resolve));
    signal?.throwIfAborted();
  }
  return history;
};

/**
 * Indexes more of the run's events for a short time, then returns the index of a message's last known event, or null.
 */
export const eventOfMessage = (run: Run, id: MessageId): number | null => {
  readWithinBudget((most) => eventDispatcherOf(run).read(most));
  return runHistoryOf(run).eventOfMessage(id);
};

const NO_HUE: Pick<LifelineAppearance, 'epoch' | 'tone'> = { epoch: null, tone: undefined };
