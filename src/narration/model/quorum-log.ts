import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { NoteEffect } from '../../sim/machine/effect.ts';
import type { QuorumMeter } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Acceptance, Count, QuorumProgress } from '../../sim/protocol/quorums.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { DecidingQuorumProof } from './proof.ts';

/** A tally (a count of servers towards a quorum), and what has become of it. */
export interface TrackedQuorum extends QuorumProgress {
  /**
   * The server that counts this quorum. For an `uncounted` quorum, which no server has counted, it is the last server
   * to accept.
   */
  readonly node: NodeId;
  readonly status: 'gathering' | 'complete' | 'abandoned' | 'uncounted';
}

/** A quorum that is no longer being gathered. */
export interface FinishedQuorum extends TrackedQuorum {
  readonly event: number;
  readonly atMicros: Micros;
  /** Set if another server had already counted a quorum for the same decision. */
  readonly isRepeat: boolean;
}

/** Returns a key that is equal in all tallies of one decision. */
export const decisionKeyOf = ({ epoch, phase, request, scope, subject }: QuorumProgress): string =>
  [phase, epoch, scope, subject, request].join('/');

/** Returns whether every count of a tally has as many servers as it needs. */
const hasEnough = ({ counts }: QuorumProgress): boolean =>
  counts.every(({ have, needed }) => have.length >= needed);

const withImplied = ({ implied, ...meter }: QuorumMeter): Count =>
  implied === undefined
    ? meter
    : {
        ...meter,
        have: [implied, ...meter.have],
        needed: meter.needed + 1,
        total: meter.total + 1,
      };

/**
 * Builds the tally of the first pending decision from a server's quorum meters, for a protocol that declares no
 * tallies.
 */
const talliesFrom = (
  meters: readonly QuorumMeter[],
  epoch: number | null,
): readonly QuorumProgress[] => {
  const [first] = meters;
  if (first === undefined || first.isChecklist) return [];
  const { label, noun, quorum } = first;
  const words = noun === undefined ? label : `${noun} for ${label}`;
  const joint = quorum === undefined ? [first] : meters.filter((each) => each.label === label);
  return [
    {
      phase: words,
      title: words.replace(/^[a-z](?=[a-z]+(?:[ -]|$))/, (letter) => letter.toUpperCase()),
      counts: joint.map(withImplied),
      epoch: epoch ?? undefined,
      copy: label,
    },
  ];
};

/** Returns the quorums that a server is gathering, most urgent first. */
export const pendingQuorumTallies = (
  protocol: Protocol,
  state: NodeState,
): readonly QuorumProgress[] => {
  if (protocol.quorumPairing) return protocol.quorumPairing.pending(state);
  const { epoch, quorums } = nodeDescriptionOf(protocol, state);
  return talliesFrom(quorums, epoch);
};

/** Collects the quorums that a run's servers complete or abandon. */
export class QuorumLog {
  readonly past: FinishedQuorum[] = [];
  readonly #protocol: Protocol;
  readonly #delayMicros: Micros;
  readonly #firstCounted = new Map<string, FinishedQuorum>();
  readonly #accepted = new Map<string, { readonly first: Acceptance; readonly by: NodeId[] }>();

  constructor(protocol: Protocol, delayMicros: Micros) {
    this.#protocol = protocol;
    this.#delayMicros = delayMicros;
  }

  /**
   * Records what an event shows even without a note: that a server has accepted something, or that a timeout has ended
   * a count.
   */
  takeStep(record: EventRecord): void {
    const { after, before, kind, node } = record;
    const pairing = this.#protocol.quorumPairing;
    if (pairing === undefined || node === null || after === null || after === before) return;
    for (const acceptance of pairing.accepted?.(before, after) ?? [])
      this.#accept(record, node, acceptance);
    if (kind !== 'timer' || before === null) return;
    const [tally] = pairing.pending(before);
    if (tally && !hasEnough(tally) && pairing.pending(after).length === 0)
      this.#add(record, { ...tally, node, status: 'abandoned' });
  }

  /** Adds the quorums that an event's notes complete. */
  takeNotes(
    record: EventRecord,
    notes: readonly NoteEffect[],
    proof: DecidingQuorumProof | undefined,
  ): void {
    const { after, before, node } = record;
    if (node === null || after === null) return;
    const pairing = this.#protocol.quorumPairing;
    const tallies = pairing
      ? notes.flatMap((note) => pairing.completed(note, before ?? after, after) ?? [])
      : proof &&
        talliesFrom(proof.meters, nodeDescriptionOf(this.#protocol, before ?? after).epoch);
    // With a rule switched off, a server may decide without a quorum.
    for (const tally of tallies ?? [])
      if (hasEnough(tally)) this.#add(record, { ...tally, node, status: 'complete' });
  }

  #accept(record: EventRecord, node: NodeId, acceptance: Acceptance): void {
    const decision = decisionKeyOf(acceptance);
    const { by, first } = this.#accepted.get(decision) ?? { by: [], first: acceptance };
    const { isQuorum, ...tally } = first;
    if (isQuorum(by) || by.includes(node) || tally.counts.some(({ of }) => !of?.includes(node)))
      return;
    const have = [...by, node];
    this.#accepted.set(decision, { first, by: have });
    const counts = tally.counts.map((count) => ({ ...count, have }));
    if (isQuorum(have)) this.#add(record, { ...tally, counts, node, status: 'uncounted' });
  }

  #add({ atMicros, index }: EventRecord, quorum: TrackedQuorum): void {
    const decision = decisionKeyOf(quorum);
    const first = this.#firstCounted.get(decision);
    const isRepeat =
      first !== undefined &&
      first.node !== quorum.node &&
      // A request's quorum is never a repeat, because a client's retry at another server gathers a quorum of its own.
      quorum.request === undefined &&
      // Without declared tallies, require the two to be close in time, because a meter's label, such as "votes", may
      // recur in a later decision.
      (this.#protocol.quorumPairing !== undefined || atMicros - first.atMicros < this.#delayMicros);
    const past = { ...quorum, event: index, atMicros, isRepeat };
    if (quorum.status === 'complete' && !isRepeat) this.#firstCounted.set(decision, past);
    this.past.push(past);
  }
}
