import type { KeyValueOperation, NodeId, RequestId } from '../../../kit/internal.ts';
import type { Entry, Snapshot } from './log.ts';

/*
 * Names follow Figure 2 of the extended Raft paper. Section numbers refer to that paper, or to
 * Ongaro's dissertation when prefixed with D.
 */

/** Every message carries the term of its sender (§5.1). */
type Rpc<Type extends string, Fields extends object = object> = Readonly<
  { type: Type; term: number } & Fields
>;

/** The arguments of RequestVote and PreVote. */
export interface Candidacy {
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export type Message =
  /** `transfer` marks a leadership transfer, which overrides leader stickiness. */
  | Rpc<'requestVote', Candidacy & { readonly transfer?: true }>
  | Rpc<'requestVoteResponse', { voteGranted: boolean }>
  /** Asks whether the receiver would grant a vote in `term`, the sender's next term (D §9.6). */
  | Rpc<'preVote', Candidacy>
  /** `term` is the responder's current term. */
  | Rpc<'preVoteResponse', { voteGranted: boolean }>
  /** Tells the receiver to start an election immediately (D §3.10). */
  | Rpc<'timeoutNow'>
  /** Replaces entries that the leader has compacted (§7, Figure 13). It is not split into chunks. */
  | Rpc<'installSnapshot', { leaderId: NodeId; snapshot: Snapshot }>
  | Rpc<'installSnapshotResponse', { lastIncludedIndex: number; isNew?: true }>
  /** Requests the index that a follower must apply before it serves a read (D §6.4). */
  | Rpc<'readIndex', { request: RequestId }>
  | Rpc<'readIndexResponse', { request: RequestId; index: number }>
  /** A client's write, from a follower to the leader (D §6.2). */
  | Rpc<'forward', { request: RequestId; operation: KeyValueOperation }>
  | Rpc<'appendEntries', AppendArguments>
  /** `isNew` means that the sender lost its disk and must not count towards a quorum (`newNames`). */
  | Rpc<
      'appendEntriesResponse',
      (AppendSuccess | AppendRejection) & Pick<AppendArguments, 'round'> & { isNew?: true }
    >;

/** The arguments of AppendEntries. A heartbeat has no entries. */
export interface AppendArguments {
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
  /** Switches leader stickiness on at a follower that is too far behind to know of a removal. */
  readonly afterRemoval?: true;
  /** Set if it was sent because the commit index advanced, which only its label shows. */
  readonly announcesCommit?: true;
  /** Identifies the heartbeat round by its send time on the leader's clock. Used by ReadIndex and leases. */
  readonly round?: number;
}

/*
 * Unlike RPC results, messages are not paired with their requests, so each reply names the index
 * that it acknowledges or rejects.
 */
export interface AppendSuccess {
  readonly success: true;
  readonly matchIndex: number;
}
export interface AppendRejection {
  readonly success: false;
  readonly prevLogIndex: number;
  readonly conflict: Conflict | null;
}

/**
 * The fast backtracking hint of §5.3: the conflicting entry's term and the follower's first index in
 * that term. If the log is too short, `term` is null and `index` is one past its end.
 */
export interface Conflict {
  readonly term: number | null;
  readonly index: number;
}
