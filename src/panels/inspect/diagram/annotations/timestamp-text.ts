import { happenedBefore, type StampedEvent } from '../../../../check/run/logical-clocks.ts';
import type { LogicalClockKind } from '../../../../session/page/layout.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';

const MAX_ENTRIES = 12;

/** Formats the first entries of a vector: `[2,0,1]`. */
export const formatVector = (entries: readonly (string | number)[]): string =>
  `[${entries.slice(0, MAX_ENTRIES).join(',')}${entries.length > MAX_ENTRIES ? ',…' : ''}]`;

/** Formats an event's timestamp. A vector has one entry for each of `nodes`. */
export const formatTimestamp = (
  event: StampedEvent,
  kind: LogicalClockKind,
  nodes: readonly NodeId[],
): string =>
  kind === 'lamport'
    ? String(event.lamport)
    : formatVector(nodes.map((id) => event.vector[id] ?? 0));

/** Explains how the picked events, A and B, are ordered, or what to pick next. */
export const describeCausalOrder = (
  [a, b]: readonly StampedEvent[],
  kind: LogicalClockKind,
  nodes: readonly NodeId[],
): string => {
  if (a === undefined)
    return `Pick two events to compare them.${kind === 'vector' ? ` Entries: ${formatVector(nodes)}.` : ''}`;
  const stamp = (event: StampedEvent): string => formatTimestamp(event, kind, nodes);
  if (b === undefined)
    return `A has timestamp ${stamp(a)}. Hollow events are concurrent with it. Pick a second event.`;
  if (happenedBefore(a, b)) return `A happened before B, so ${stamp(a)} < ${stamp(b)}.`;
  if (happenedBefore(b, a)) return `B happened before A, so ${stamp(b)} < ${stamp(a)}.`;
  if (kind === 'vector')
    return `A and B are concurrent: ${stamp(a)} is ahead for ${a.node}, and ${stamp(b)} for ${b.node}.`;
  return a.lamport === b.lamport
    ? `A and B are concurrent. Both have timestamp ${a.lamport}.`
    : `A and B are concurrent, which their Lamport timestamps, ${a.lamport} and ${b.lamport}, cannot show.`;
};
