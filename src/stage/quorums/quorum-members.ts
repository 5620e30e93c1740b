import type { NodeId } from '../../sim/data/identifiers.ts';
import type { QuorumMeter } from '../../sim/protocol/descriptions.ts';
import type { NodeAppearance } from '../appearance.ts';

/** Returns whether a quorum has enough members and no further condition. */
const isMet = ({ have, needed, note }: QuorumMeter): boolean =>
  have.length >= needed && note === undefined;

/** Formats a quorum's progress: `has 2, needs 3`, and then `3 is enough ✓`. */
export const quorumProgressText = (meter: QuorumMeter): string =>
  isMet(meter)
    ? `${meter.have.length} is enough ✓`
    : `has ${meter.have.length}, needs ${meter.needed}`;

/** Says what a quorum meter (a server's count of replies) counts, and for which decision: `ACKs for x=7`. */
export const quorumMeterTitle = ({ label, noun, quorum }: QuorumMeter): string =>
  `${noun === undefined ? '' : `${noun} for `}${label}${quorum === undefined ? '' : ` (${quorum})`}`;

/** Formats a quorum's title and progress: `ACKs for x=7: has 2, needs 3`. */
export const quorumText = (meter: QuorumMeter): string =>
  `${quorumMeterTitle(meter)}: ${quorumProgressText(meter)}`;

/** Returns a slot for each reply that is needed. An empty slot has no name, because any voter can fill it. */
export const replySlotsOf = ({ have, needed }: QuorumMeter): readonly (NodeId | null)[] =>
  Array.from({ length: Math.max(needed, have.length) }, (_, index) => have[index] ?? null);

/** Returns the meters of the first decision, which may need several quorums. */
export const metersOfFirstDecision = (meters: readonly QuorumMeter[]): readonly QuorumMeter[] =>
  meters.filter(
    ({ label, quorum }, index) =>
      index === 0 || (quorum !== undefined && label === meters[0]?.label),
  );

type Waiter = Pick<NodeAppearance, 'id' | 'epoch' | 'leads' | 'quorums'>;

const progressOf = ({ quorums: [meter] }: Waiter): number =>
  meter === undefined ? 0 : meter.have.length / Math.max(1, meter.needed);

/**
 * Chooses the one node whose quorum is shown, among those waiting for one: the first of `preferred`, or else a leader,
 * then the node in the latest epoch, then the one whose quorum is closest to complete.
 */
export const chooseNodeAwaitingQuorum = <Node extends Waiter>(
  nodes: Iterable<Node>,
  preferred: readonly NodeId[],
): Node | undefined => {
  const waiting = [...nodes].filter(({ quorums }) => quorums.length > 0);
  const [wanted] = preferred.flatMap((id) => waiting.filter((node) => node.id === id));
  return (
    wanted ??
    waiting.sort(
      (a, b) =>
        Number(b.leads) - Number(a.leads) ||
        (b.epoch ?? 0) - (a.epoch ?? 0) ||
        progressOf(b) - progressOf(a),
    )[0]
  );
};
