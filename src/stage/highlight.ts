import { type LinkKey, linkKey } from '../narration/cluster.ts';
import type { CausalHighlight } from '../session/view/causal-highlight.ts';
import { endsOfMessage, type MessageId, type NodeId } from '../sim/data/identifiers.ts';
import { type MessageInFlight, messageIdOf } from '../sim/run/record.ts';
import type { Run } from '../sim/run/run.ts';

/** Whether something on the stage is highlighted or faded. */
export type Emphasis = 'lit' | 'faded';

/** The nodes, links and messages highlighted by a selected event. Everything else fades. */
export interface StageHighlight {
  readonly direction: CausalHighlight['direction'];
  /** The nodes at which the highlighted events happened. */
  readonly nodes: ReadonlySet<NodeId>;
  /**
   * The links that carry messages between the highlighted events. Each is listed once, in the direction of its first
   * message.
   */
  readonly links: readonly (readonly [NodeId, NodeId])[];
  /** Whether a message in flight connects two highlighted events. */
  readonly hasMessage: (message: MessageInFlight) => boolean;
}

/**
 * Events further than this from the selected one are ignored, because a long run would have to
 * replay them.
 */
const MAX_EVENTS_AWAY = 20_000;
/** More links than this would blur, so only those nearest the selected event are highlighted. */
const MAX_LINKS = 300;

/** The index of the first event that highlights a node or link. */
interface Since {
  event: number;
}

interface LinkSince extends Since {
  readonly ends: readonly [NodeId, NodeId];
}

/** Records that an event highlights an item, unless an earlier one does. */
const light = <Key, Value extends Since>(known: Map<Key, Value>, key: Key, value: Value): void => {
  const before = known.get(key);
  if (before === undefined) known.set(key, value);
  else before.event = Math.min(before.event, value.event);
};

/** The parts of a run needed to compute highlights. */
export type RunDataForStageHighlight = Pick<Run, 'records' | 'eventCount'>;

/** Computes the stage's highlights incrementally as the run advances. */
export class HighlightTracker {
  #events: ReadonlySet<number> | null = null;
  #message: MessageId | null = null;
  /** The event index that the scan has reached. It moves away from the selected event. */
  #lookedTo = 0;
  #nodes = new Map<NodeId, Since>();
  #links = new Map<LinkKey, LinkSince>();
  #messages = new Set<MessageId>();
  #light: StageHighlight | null = null;

  /** Returns the current highlight. The endpoints of the selected `message` are always included. */
  highlightFor(
    run: RunDataForStageHighlight,
    highlight: CausalHighlight,
    message: MessageId | null,
  ): StageHighlight {
    if (this.#events !== highlight.events || this.#message !== message)
      this.#begin(highlight, message);
    this.#takeNew(run, highlight);
    const nodes = [...this.#nodes].flatMap(([id, { event }]) =>
      event < run.eventCount ? [id] : [],
    );
    const links = [...this.#links.values()]
      .filter(({ event }) => event < run.eventCount)
      .slice(0, MAX_LINKS)
      .map(({ ends }) => ends);
    const before = this.#light;
    // For the same events the highlight only grows or shrinks over time, so equal sizes mean equal
    // sets.
    this.#light =
      before?.nodes.size === nodes.length && before.links.length === links.length
        ? before
        : {
            direction: highlight.direction,
            nodes: new Set(nodes),
            links,
            hasMessage: before?.hasMessage ?? this.#membership(highlight, message),
          };
    return this.#light;
  }

  #begin(highlight: CausalHighlight, message: MessageId | null): void {
    this.#events = highlight.events;
    this.#message = message;
    this.#lookedTo = highlight.direction === 'past' ? highlight.event + 1 : highlight.event;
    this.#nodes = new Map();
    this.#links = new Map();
    this.#messages = new Set();
    this.#light = null;
    const ends = message === null ? null : endsOfMessage(message);
    if (ends === null) return;
    for (const id of ends) this.#nodes.set(id, { event: -1 });
    this.#lightLink(ends, -1);
  }

  #takeNew(run: RunDataForStageHighlight, { event, direction, events }: CausalHighlight): void {
    switch (direction) {
      case 'past': {
        const end = Math.max(0, event - MAX_EVENTS_AWAY);
        for (; this.#lookedTo > end; this.#lookedTo--) {
          if (events.has(this.#lookedTo - 1)) this.#take(run, this.#lookedTo - 1, event);
        }
        return;
      }
      case 'future': {
        const end = Math.min(run.eventCount, event + MAX_EVENTS_AWAY);
        for (; this.#lookedTo < end; this.#lookedTo++) {
          if (events.has(this.#lookedTo)) this.#take(run, this.#lookedTo, event);
        }
      }
    }
  }

  #take({ records }: RunDataForStageHighlight, index: number, selected: number): void {
    const record = records.at(index);
    if (record === undefined) return;
    // The selected event is highlighted even before it happens.
    const since = index === selected ? -1 : index;
    if (record.node !== null) light(this.#nodes, record.node, { event: since });
    const isOfMessage = record.kind === 'deliver' || record.kind === 'lost';
    if (!isOfMessage || !this.#events?.has(record.cause)) return;
    const { message } = record;
    this.#messages.add(messageIdOf(message));
    this.#lightLink([message.from, message.to], record.cause);
  }

  #lightLink([from, to]: readonly [NodeId, NodeId], event: number): void {
    const back = linkKey(to, from);
    const key = this.#links.has(back) ? back : linkKey(from, to);
    light(this.#links, key, { event, ends: [from, to] });
  }

  #membership({ direction, events }: CausalHighlight, selected: MessageId | null) {
    const messages = this.#messages;
    return (message: MessageInFlight): boolean => {
      const isCaused = events.has(message.cause);
      if (isCaused && direction === 'future') return true;
      const id = isCaused || selected !== null ? messageIdOf(message) : null;
      return id !== null && (id === selected || (isCaused && messages.has(id)));
    };
  }
}
