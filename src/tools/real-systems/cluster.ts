import type { NodeId } from '../../sim/data/identifiers.ts';

/** What a server says about itself. */
export interface Status {
  readonly leads: boolean;
  /** Its term, epoch or timeline. Only a change matters. */
  readonly epoch: number;
}

/**
 * A real or simulated cluster that stores one key. A request goes to one server and follows no
 * redirect. Cuts never affect the client. Time is counted in the system's failure timeouts.
 */
export interface ClusterUnderTest {
  readonly servers: readonly NodeId[];
  /** Returns null if the server does not answer. */
  readonly status: (server: NodeId) => Promise<Status | null>;
  /** Returns whether the write was acknowledged. */
  readonly write: (server: NodeId, value: string) => Promise<boolean>;
  /** Returns '' if the key is missing, and null if the read is refused or times out. */
  readonly read: (server: NodeId) => Promise<string | null>;
  readonly apply: (
    action: 'kill' | 'restart' | 'pause' | 'resume',
    server: NodeId,
  ) => Promise<void>;
  /** Silently drops the packets on each link, in one direction. */
  readonly cut: (links: readonly (readonly [from: NodeId, to: NodeId])[]) => Promise<void>;
  readonly heal: () => Promise<void>;
  readonly sleep: (timeouts: number) => Promise<void>;
}
