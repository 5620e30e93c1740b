import { hashOf } from '../../sim/run/fingerprint.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Records } from '../../sim/run/records.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns a node's visible state after an event, or null. */
type VisibleState = (record: EventRecord) => unknown;

/** Hashes an event and its visible effects. Notes are only commentary and are omitted. */
const outlineOf = (record: EventRecord, looks: VisibleState): string => {
  const { kind, node, atMicros, effects, sent } = record;
  return hashOf([
    kind,
    node,
    atMicros,
    effects.filter((effect) => effect.kind !== 'note'),
    sent.map(({ to, arrivesAtMicros, diesAtMicros }) => [to, arrivesAtMicros, diesAtMicros]),
    looks(record),
  ]);
};

/**
 * Returns a function that describes a server after an event that changes it. The description omits quorum notes, which
 * are only commentary. With `isFactual` it also omits `belief` and the quorums, which a changed algorithm does not
 * show.
 */
export const visibleStateIn = (
  { protocol, world }: Pick<Run, 'protocol' | 'world'>,
  isFactual = false,
): VisibleState => {
  const servers = new Set(world.nodeIds.filter((id) => world.node(id).kind === 'server'));
  return ({ node, before, after }) => {
    if (node === null || after === null || after === before || !servers.has(node)) return null;
    const { quorums, ...description } = protocol.describeNode(after);
    if (isFactual) return { ...description, belief: '' };
    return { ...description, quorums: quorums.map(({ note: _, ...quorum }) => quorum) };
  };
};

/**
 * Returns the index of the first event that differs between two runs simulated to the same time, or null.
 * An extra event counts as a difference. Events before `from` are assumed equal.
 */
export const firstDifference = (
  one: Records,
  other: Records,
  looks: VisibleState,
  from = 0,
): number | null => {
  const both = Math.min(one.length, other.length);
  for (let place = from; place < both; place++) {
    const [here, there] = [one.at(place), other.at(place)];
    if (here === undefined || there === undefined) return null;
    if (outlineOf(here, looks) !== outlineOf(there, looks)) return place;
  }
  return one.length === other.length ? null : both;
};
