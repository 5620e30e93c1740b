/** The cause of each event, by index. */
export interface EventCauses {
  /** The number of known events. */
  readonly length: number;
  /** Returns the event that caused this one, or -1. Causes precede their effects. */
  causeOf(index: number): number;
}

/** Whether to follow an event's causes or its effects. */
export type CausalDirection = 'past' | 'future';

/** Returns an event and its chain of causes; empty for an unknown event. */
export const causalPast = (causes: EventCauses, event: number): ReadonlySet<number> => {
  const past: number[] = [];
  if (event >= causes.length) return new Set();
  for (let at = event; at >= 0; at = causes.causeOf(at)) past.push(at);
  return new Set(past.reverse());
};

/** Extends a causal future that is complete up to `from` with later events. */
export const extendCausalFuture = (
  future: Set<number>,
  causes: EventCauses,
  from: number,
): void => {
  for (let index = from; index < causes.length; index++) {
    if (future.has(causes.causeOf(index))) future.add(index);
  }
};

/** Returns an event and its known effects; empty for an unknown event. */
export const causalFuture = (causes: EventCauses, event: number): ReadonlySet<number> => {
  if (event < 0 || event >= causes.length) return new Set();
  const future = new Set([event]);
  extendCausalFuture(future, causes, event + 1);
  return future;
};
