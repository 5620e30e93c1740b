import type { NodeId, OperationId } from '../data/identifiers.ts';
import type { NoteEffect } from '../machine/effect.ts';
import type { NodeState } from '../run/record.ts';
import type { QuorumMeter } from './descriptions.ts';

/** The servers that have been counted towards one quorum, and how many it needs. */
export type Count = Omit<QuorumMeter, 'label' | 'noun' | 'implied' | 'isChecklist'>;

/** One server's count of the replies for one decision. */
export interface QuorumProgress {
  /** The step of the protocol, by which a pair names it: `election`, `commit`. */
  readonly phase: string;
  /** Tells the decisions of one phase and epoch apart: an index, a slot or a value. */
  readonly subject?: string | number;
  /** `Votes for n5` while it gathers, and `Elected n5` once it is complete. */
  readonly title: string;
  /** What is counted, in the plural: `votes`. */
  readonly noun?: string;
  /** A joint configuration has two. */
  readonly counts: readonly Count[];
  readonly epoch?: number | undefined;
  /** The key or configuration. Quorums of different scopes are never paired. */
  readonly scope?: string | number;
  readonly request?: OperationId;
  /** The label of the copy that it writes, whose colour it takes. */
  readonly copy?: string | undefined;
  /** The values that a read has found, once it is complete. It is never paired with an older write. */
  readonly found?: readonly string[] | undefined;
  /** The value that it fixes for a slot, such as an index. Two quorums of one phase that fix different values conflict. */
  readonly decides?: { readonly slot: number; readonly value: string } | undefined;
  /** Set for a no-op or a finished write-back, which leaves the decision before it on the stage. */
  readonly isBookkeeping?: boolean;
  /** Set if it decides anything but a client's write, such as a no-op, a read or a configuration. */
  readonly hasNoWrite?: boolean;
  /** The number of Byzantine servers tolerated. A pair then needs one more than this in both. */
  readonly maxFaulty?: number;
}

/** Two phases whose quorums are meant to intersect. */
export interface QuorumPair {
  readonly later: string;
  readonly earlier: string;
  /** The earlier quorum is the last of a lower epoch, or the last that was complete when the later request began. */
  readonly order: 'epoch' | 'request';
}

/** One acceptor's vote. A quorum of them chooses a value even if no server ever counts them. */
export interface Acceptance extends QuorumProgress {
  readonly isQuorum: (acceptors: readonly NodeId[]) => boolean;
}

/** A protocol's quorums, and those that the stage draws together. Only the display reads this. */
export interface QuorumPairing {
  readonly pairs: readonly QuorumPair[];
  /** Returns the quorums that a server is gathering, most urgent first. */
  readonly pending: (state: NodeState) => readonly QuorumProgress[];
  /** Returns the quorum that a note reports as complete, if any. */
  readonly completed: (
    note: NoteEffect,
    before: NodeState,
    after: NodeState,
  ) => QuorumProgress | null;
  /** Returns whether these servers are enough for a leader to decide, if that need not be a majority. */
  readonly canDecide?: (leader: NodeState, servers: readonly NodeId[]) => boolean;
  /** Returns the proposals that a server accepted in a step, or has on its disk when it starts. */
  readonly accepted?: (before: NodeState | null, after: NodeState) => readonly Acceptance[];
}

/** Servers that do one job together. For a threshold, `members` is one set that would meet it. */
export interface ServerGroup {
  readonly title: string;
  /** The rule, in a few words each, most important first: `any 3 of 5`. */
  readonly lines: readonly string[];
  readonly members: readonly NodeId[];
}

/** The roles, thresholds and groups that free play shows until the user acts. */
export interface Structure {
  readonly groups: readonly ServerGroup[];
  /** Returns the role of a server that shows no other. */
  readonly roleOf?: (id: NodeId) => string;
  /** Set if the point of the first two groups is that they intersect. */
  readonly intersects?: boolean;
}
