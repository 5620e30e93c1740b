import type { OperationRecord, Written } from '../../sim/clients/operation.ts';
import type { Conclusion, Condition, Fate } from '../../sim/protocol/phases.ts';
import { sentencesOf } from '../../text/prose.ts';
import type { ClaimEvidence } from './evidence.ts';
import { judgeRequestResult, type RequestResult } from './result.ts';

/** A claim: one statement that a caption makes, both as data and in words. Logic and tests read the data. */
export interface CaptionClaim
  extends Conclusion,
    Pick<Condition, 'decided' | 'isBeyondRepair' | 'overridesFate'>,
    Pick<Fate, 'cause' | 'mentionsReply'> {
  /**
   * Where the claim comes from. The protocol writes the text of a `step`, `fate` (what has become of a request),
   * `condition` or `answer`. Code shared by all protocols writes the others.
   */
  readonly source: 'step' | 'fate' | 'condition' | 'answer' | 'state' | 'recovery' | 'plain';
  /** The request that the claim is about, if it gives a request's fate. */
  readonly request?: OperationRecord;
  readonly result?: RequestResult;
  /**
   * For an acknowledged request, the position among the run's events at which it took effect. Set only in an ending
   * (the last stop after an action).
   */
  readonly position?: number;
  /** True if the request timed out before any server accepted it. Set only in an ending. */
  readonly isUnaccepted?: true;
  /** True if the fate was judged from what is already on disk, leaving out steps that slow disks are still writing. */
  readonly isFromDisks?: true;
  /**
   * The claim's text without the remark about the client's reply, for a request's row, which shows the reply
   * separately.
   */
  readonly brief?: string;
  /**
   * If the text says that a condition holds only “for now”, the same sentence without those words. Such a condition may
   * expire.
   */
  readonly unqualifiedText?: string;
  /** True for the direct result of the latest action, which a shortened caption always includes. */
  readonly isDirect?: boolean;
  /** The writes whose values the text may quote. Code that splits or rewords the text leaves those values intact. */
  readonly writes?: readonly Written[];
  /** The facts about the cluster's state on which the text is based. The caption is withdrawn once they change. */
  readonly evidence?: ClaimEvidence;
}

/** A claim that gives a request's fate, and therefore always has the request and its result. */
export interface RequestFateClaim extends CaptionClaim {
  readonly request: OperationRecord;
  readonly result: RequestResult;
}

/** Returns a caption's text with the claim that it makes, if there is evidence for one. */
export const withClaim = (
  text: string,
  evidence: ClaimEvidence | undefined,
): { readonly text: string; readonly claim: CaptionClaim | undefined } => ({
  text,
  claim: evidence && { source: 'state', kind: evidence.kind, text, evidence },
});

/** Returns the first sentence of a claim's text, which states the fact. Any later sentences only elaborate. */
export const firstSentenceOf = ({ text, writes = [] }: CaptionClaim): string =>
  sentencesOf(text, writes)[0] ?? '';

/**
 * Whether a claim only says that no server is down and no link is cut. Next to bad news, such a claim would falsely
 * reassure.
 */
export const isNoFaultsClaim = ({ isImplied, kind, source }: CaptionClaim): boolean =>
  source === 'plain' && kind === 'faults' && isImplied === true;

/** Whether a write counts as applied only because of its reply, although no copy of it was found at any server. */
export const isKnownOnlyFromReply = ({ result, source }: RequestFateClaim): boolean =>
  source === 'plain' && result.holders === null && judgeRequestResult(result).status === 'applied';
