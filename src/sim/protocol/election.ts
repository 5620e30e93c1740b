import type { NodeId } from '../data/identifiers.ts';
import type { NoteEffect } from '../machine/effect.ts';
import type { NodeState } from '../run/record.ts';

/** The words for a server that is gathering support. Its count is its first pending tally. */
export interface Candidacy {
  /** `Candidate`, `Proposer`. */
  readonly role: string;
  /** The unit of its count, in the singular: `vote`, `promise`. */
  readonly noun: string;
}

/** The epoch and index of a log's last entry. Both are 0 if the log is empty. */
export interface LogEnd {
  readonly epoch: number;
  readonly index: number;
}

/** The reason for a reply that refuses a candidate. */
export interface Refusal {
  /** Two or three words that follow the message's label, unless that gives the reason already: `older log`. */
  readonly brief?: string;
  /** A clause about the refusing server, which can follow “because”: `it already voted for n1 in term 2`. */
  readonly because: string;
  /** The last entries that it compared, if the candidate's log was older than its own. */
  readonly compared?: { readonly candidate: LogEnd; readonly own: LogEnd };
}

/** Describes an election, a view change or a contest of proposers to the stage. No run depends on it. */
export interface Election {
  /** The words before the candidate's name at a server that supports it: `Voted for`. */
  readonly supportWords: string;
  /** Returns null unless the server is gathering support for itself. */
  readonly candidacy: (state: NodeState) => Candidacy | null;
  /**
   * Returns the other server that this one supports, or null once it knows the result. `voted` is the
   * candidate of its last noted vote, if that was in its current epoch.
   */
  readonly supported: (state: NodeState, voted: NodeId | null) => NodeId | null;
  /** Returns the candidate for which a note records a vote, if any. */
  readonly voteIn: (note: NoteEffect) => NodeId | null;
  /** Returns the reason that a note gives for the refusal that its step sends, if any. */
  readonly refusalIn: (note: NoteEffect) => Refusal | null;
}
