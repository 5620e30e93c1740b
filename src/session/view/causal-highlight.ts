import type { MessageId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import {
  type CausalDirection,
  causalFuture,
  causalPast,
  extendCausalFuture,
} from '../history/causality.ts';
import type { SessionState } from '../state.ts';

/** The selected event with its causes or effects. */
export interface CausalHighlight {
  readonly event: number;
  readonly direction: CausalDirection;
  /**
   * The indexes of the highlighted events, in order. As more of the run becomes known, a set of effects grows in place,
   * and is returned in a new `CausalHighlight`.
   */
  readonly events: ReadonlySet<number>;
}

/** The run members needed to follow causes. */
export type RunDataForCauses = Pick<Run, 'world' | 'events' | 'records'>;

const sendingOf = ({ world }: RunDataForCauses, id: MessageId): number | null =>
  world.message(id)?.cause ?? null;

/** Returns the selected event, or the event of the selected message, or null. */
export const selectedEventOf = ({
  run,
  selection,
  eventOfMessage,
}: Pick<SessionState, 'run' | 'selection' | 'eventOfMessage'>): number | null => {
  if (run === null) return null;
  switch (selection?.kind) {
    case 'event':
      return selection.index;
    case 'message':
      return eventOfMessage?.(run, selection.id) ?? sendingOf(run, selection.id);
    case 'node':
    case 'link':
    case undefined:
      return null;
  }
};

/** Computes causal highlights incrementally. */
export class CausalHighlightTracker {
  #run: RunDataForCauses | null = null;
  #revision = 0;
  /** The number of events examined. */
  #length = 0;
  #events = new Set<number>();
  #lit: CausalHighlight | null = null;

  /** Returns the highlight for an event, or null if the event is not known yet. */
  highlightFor(
    run: RunDataForCauses,
    event: number,
    direction: CausalDirection,
  ): CausalHighlight | null {
    if (event < 0 || event >= run.events.length) return null;
    const before = this.#isStillGood(run, event, direction) ? this.#lit : null;
    const { size } = this.#events;
    if (before === null) {
      const related = direction === 'past' ? causalPast : causalFuture;
      this.#events = new Set(related(run.events, event));
    } else if (direction === 'future') {
      extendCausalFuture(this.#events, run.events, this.#length);
    }
    this.#run = run;
    this.#revision = run.records.revision;
    this.#length = run.events.length;
    this.#lit =
      before !== null && this.#events.size === size
        ? before
        : { event, direction, events: this.#events };
    return this.#lit;
  }

  #isStillGood(run: RunDataForCauses, event: number, direction: CausalDirection): boolean {
    if (this.#run !== run || this.#lit?.event !== event || this.#lit.direction !== direction) {
      return false;
    }
    const kept = run.records.keptSince(this.#revision);
    return direction === 'past' ? kept > event : kept >= this.#length;
  }
}

const watchers = new WeakMap<RunDataForCauses, CausalHighlightTracker>();

const watcherOf = (run: RunDataForCauses): CausalHighlightTracker => {
  const watcher = watchers.get(run) ?? new CausalHighlightTracker();
  watchers.set(run, watcher);
  return watcher;
};

/** Returns the memoized highlight for the selection, or null. */
export const causalHighlightOf = (
  state: Pick<SessionState, 'run' | 'selection' | 'causalDirection' | 'eventOfMessage'>,
): CausalHighlight | null => {
  const event = selectedEventOf(state);
  return state.run === null || event === null
    ? null
    : watcherOf(state.run).highlightFor(state.run, event, state.causalDirection);
};

/** Describes a highlight: `Causes highlighted: 9 events.` */
export const highlightText = ({ direction, events: { size } }: CausalHighlight): string => {
  const count = size === 1 ? 'this event alone' : `${size} events`;
  return direction === 'past'
    ? `Causes highlighted: ${count}.`
    : `Effects so far highlighted: ${count}.`;
};
