import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { majorityOf } from '../replica/quorum.ts';
import type { ToleratedPartitions } from './reachability.ts';

/** The number of servers from a set that a server must reach to make progress, counting itself. */
export interface QuorumRequirement {
  readonly atLeast: number;
  readonly of: readonly NodeId[];
  /** Set if these servers must also reach each other, as when messages are relayed between them. */
  readonly eachOther?: true;
  /** The servers' votes, if they are unequal. `atLeast` then counts votes instead of servers. */
  readonly weights?: Readonly<Record<NodeId, number>>;
  /** Says which running servers are left out of `of`, and why: `n1 is recovering`. */
  readonly exclusion?: string;
}

/** Requires a majority of these servers. */
export const majorityQuorum = (of: readonly NodeId[]): QuorumRequirement => ({
  atLeast: majorityOf(of.length),
  of,
});
/** Requires all of these servers. */
export const fullQuorum = (of: readonly NodeId[]): QuorumRequirement => ({
  atLeast: of.length,
  of,
});
/** Also requires the quorum's members to reach each other. */
export const fullyConnected = (need: QuorumRequirement): QuorumRequirement => ({
  ...need,
  eachOther: true,
});

/** The settings that liveness conditions may depend on. */
type RunSettings = Pick<MonitorSetup, 'nodes' | 'parameters'>;

/** The deadline of a liveness property, and the timing for which it is guaranteed. */
export interface LivenessTiming {
  /** The longest time without service that is allowed while service is possible. */
  readonly within: (run: RunSettings) => Micros;
  /**
   * The longest round trip, including disk writes, that `within` allows for. A slower network stretches the
   * deadline in proportion, and progress on it is not guaranteed.
   */
  readonly patience: (run: RunSettings) => Micros;
  /** Set if no timeout limits the round trip, so that progress is guaranteed on a slower network too. */
  readonly isAsynchronous?: true;
}

/** The conditions and deadline of a liveness property. */
export interface Terms extends LivenessTiming {
  /** The required quorums; empty if a server can make progress alone. */
  readonly needs: (run: RunSettings) => readonly QuorumRequirement[];
  /**
   * Returns the new requirements after a membership change, or null for no change. Only members can then
   * serve.
   */
  readonly changes?: (
    setup: MonitorSetup,
  ) => (record: EventRecord) => readonly QuorumRequirement[] | null;
  /** The partitions in which progress is guaranteed. A stall in another is a violation that was not. */
  readonly partitions?: ToleratedPartitions;
}

/** Liveness conditions for servers that reply after a local disk write. */
export const localService: Terms = {
  needs: () => [],
  within: () => milliseconds(500),
  patience: () => milliseconds(100),
};
