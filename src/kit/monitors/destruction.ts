import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';

/**
 * Creates an observer that returns the server destroyed last, once: at the first event at which no message from a
 * destroyed server can still bring a copy to a surviving one. At any other event it returns null.
 */
export const followDestruction = (): ((record: EventRecord) => NodeId | null) => {
  /** The message that arrives last on each link, by sender and receiver. */
  const latest = new Map<NodeId, Map<NodeId, MessageInFlight>>();
  const destroyed = new Set<NodeId>();
  let pending: NodeId | null = null;
  return (record) => {
    for (const message of record.sent) {
      const { arrivesAtMicros, diesAtMicros, from, to } = message;
      const links = latest.get(from) ?? latest.set(from, new Map()).get(from);
      if (diesAtMicros === null && arrivesAtMicros >= (links?.get(to)?.arrivesAtMicros ?? 0))
        links?.set(to, message);
    }
    if (record.kind === 'intervention') {
      for (const { from, lossReason, to } of record.destroyed)
        if (lossReason === 'cut') latest.get(from)?.delete(to);
      if (isDestruction(record.entry.intervention)) {
        pending = record.entry.intervention.node;
        destroyed.add(pending);
      }
    }
    if (pending === null) return null;
    const mayArrive = ({ arrivesAtMicros, to }: MessageInFlight): boolean =>
      arrivesAtMicros >= record.atMicros && isServerId(to) && !destroyed.has(to);
    if ([...destroyed].some((id) => [...(latest.get(id)?.values() ?? [])].some(mayArrive)))
      return null;
    const node = pending;
    pending = null;
    return node;
  };
};
