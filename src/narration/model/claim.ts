import type { OperationRecord, Written } from '../../sim/clients/operation.ts';
import type { Conclusion, Condition, Fate } from '../../sim/protocol/phases.ts';
import { sentencesOf } from '../../text/prose.ts';
import type { Evidence } from './evidence.ts';
import { judge, type RequestResult } from './result.ts';

/** A statement that a caption makes, as data and in words. Logic and tests read the data. */
export interface Claim
  extends Conclusion,
    Pick<Condition, 'decided' | 'isBeyondRepair' | 'overridesFate'>,
    Pick<Fate, 'cause' | 'mentionsReply'> {
  /** The protocol words a `step`, `fate`, `condition` or `answer`, and shared code the rest. */
  readonly source: 'step' | 'fate' | 'condition' | 'answer' | 'state' | 'recovery' | 'plain';
  /** The request whose fate it gives. */
  readonly request?: OperationRecord;
  readonly result?: RequestResult;
  /** In an ending, where an acknowledged request took effect among the run's events. */
  readonly position?: number;
  /** In an ending, set for a request that timed out before any server accepted it. */
  readonly isUnaccepted?: true;
  /** Set for a fate that leaves out the steps that slow disks are still writing. */
  readonly isFromDisks?: true;
  /** Its text without the remark on the client's reply, which the request's row shows. */
  readonly brief?: string;
  /** Set for a condition that is claimed only “for now”, and so may expire. It is the sentence without those words. */
  readonly unqualifiedText?: string;
  /** Set for the direct result of the latest action, which a headline always tells. */
  readonly isDirect?: boolean;
  /** The writes whose values its text may quote. */
  readonly writes?: readonly Written[];
  /** What a claim about the `state` was worded from. Its caption is withdrawn once that changes. */
  readonly evidence?: Evidence;
}

/** A request with its result, and the sentence that gives it. */
export interface FateClaim extends Claim {
  readonly request: OperationRecord;
  readonly result: RequestResult;
}

/** Returns a caption's text with the claim that it makes, if there is evidence for one. */
export const withClaim = (
  text: string,
  evidence: Evidence | undefined,
): { readonly text: string; readonly claim: Claim | undefined } => ({
  text,
  claim: evidence && { source: 'state', kind: evidence.kind, text, evidence },
});

/** Returns the sentence that states a claim's fact. Any others elaborate. */
export const firstSentenceOf = ({ text, writes = [] }: Claim): string =>
  sentencesOf(text, writes)[0] ?? '';

/** Whether a claim only says that no server is down and no link is cut, which would reassure falsely beside harm. */
export const isAllClear = ({ isImplied, kind, source }: Claim): boolean =>
  source === 'plain' && kind === 'faults' && isImplied === true;

/** Whether only a write's reply says that it has taken effect, because no copy of it was found. */
export const isUnseen = ({ result, source }: FateClaim): boolean =>
  source === 'plain' && result.holders === null && judge(result).status === 'applied';
