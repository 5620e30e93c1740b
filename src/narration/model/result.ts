import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Harm, RequestEffect } from '../../sim/protocol/phases.ts';

/** The result of one request, as facts about the whole cluster. */
export interface RequestResult {
  /** The reply that the request's client received, or `open` if it is still waiting. */
  readonly reply: OperationRecord['outcome'];
  readonly effect: RequestEffect;
  /** The word that the protocol's paper uses for the effect, such as `Chosen`. It is only for display. */
  readonly label: string;
  /** The value that was read, decided or computed. Null for a plain write, and for a read that found none. */
  readonly value: string | null;
  /**
   * The servers that store the request. A paused server counts as running. Null if the request leaves nothing to store,
   * or if its holders are unknown.
   */
  readonly holders: {
    readonly running: readonly NodeId[];
    readonly crashed: readonly NodeId[];
  } | null;
  /** The running servers that carry on without the request, although they should have it. */
  readonly missing: readonly NodeId[];
  /** True if a server that is down also lacks the request, although it should have it. */
  readonly isIncomplete?: true;
  /** True for an unanswered request whose attempts so far have been discarded, or are bound to be. */
  readonly needsRetry?: true;
  /** Set for a read that missed a newer value. */
  readonly isStale?: true;
  /** True for a write that is done and still in a log, but whose value a later write has replaced. */
  readonly isOverwritten?: true;
  /** True for a lost request whose copies will nevertheless stay at the servers that store it. */
  readonly keepsCopies?: true;
  /** The condition on which a predicted loss depends, worded to follow “if”: `n3 takes over`. */
  readonly lostIf?: string;
  /**
   * True if a predicted loss is uncertain, because no running leader is about to cause it, or because Durability still
   * holds.
   */
  readonly isInDoubt?: true;
}

/** How good or bad a result is. */
export type ResultTone = 'good' | 'neutral' | 'caution' | 'bad';

/** The tones, worst first. */
export const RESULT_TONES: readonly ResultTone[] = ['bad', 'caution', 'neutral', 'good'];

/** Whether a request has taken effect, even if its client was not told. */
export const hasTakenEffect = ({ effect }: RequestResult): boolean =>
  effect === 'done' || effect === 'superseded';

const findHarm = ({ effect, holders, missing, reply }: RequestResult): Harm | null => {
  switch (effect) {
    case 'lost':
    case 'inconsistent':
      return 'damage';
    case 'discarded':
      return reply === 'ok' ? 'damage' : null;
    case 'pending':
      return 'blocked';
    case 'refused':
    case 'superseded':
      return null;
    case 'done':
      if (holders?.running.length === 0 && holders.crashed.length > 0) return 'at-risk';
      return missing.length > 0 ? 'divergence' : null;
  }
};

/** Returns the tone in which a harm is shown: `bad` for damage, such as lost data, and `caution` for any other harm. */
export const toneOfHarm = (harm: Harm): ResultTone => (harm === 'damage' ? 'bad' : 'caution');

/**
 * What has become of a request at the servers, in terms that fit every protocol, and regardless of the reply to its
 * client.
 */
export type ResultStatus =
  | Exclude<RequestEffect, 'done' | 'superseded'>
  | 'applied'
  | 'overwritten'
  /** The request is bound to be lost, but a running server still stores it, so a client may read it. */
  | 'will-be-lost'
  /** Some members have delivered a broadcast, and the others never will. */
  | 'missed'
  | 'not-followed';

/** How a client was misled. `untold` means that its request took effect without being acknowledged. */
export type ReplyAnomaly =
  | 'stale'
  | 'inconsistent'
  | 'lost'
  | 'discarded'
  | 'will-be-lost'
  | 'untold'
  | 'not-followed';

interface Judgement {
  readonly status: ResultStatus;
  readonly anomaly: ReplyAnomaly | null;
  readonly harm: Harm | null;
  readonly tone: ResultTone;
}

const findStatus = (result: RequestResult): ResultStatus => {
  const { effect, holders, isOverwritten, keepsCopies, missing } = result;
  if (effect === 'superseded') return 'overwritten';
  if (effect === 'done') return isOverwritten ? 'overwritten' : 'applied';
  if ((effect !== 'lost' && effect !== 'discarded') || keepsCopies || !holders?.running.length)
    return effect;
  return missing.length > 0 ? 'missed' : 'will-be-lost';
};

const isLoss = (status: ResultStatus) =>
  status === 'lost' || status === 'discarded' || status === 'will-be-lost';

/** Whether a request is lost or discarded, or is bound to be, whether or not it was acknowledged. */
export const isRequestLostOrDiscarded = (result: RequestResult): boolean =>
  isLoss(findStatus(result));

const findAnomaly = (result: RequestResult, status: ResultStatus): ReplyAnomaly | null => {
  if (result.reply === 'open') return null;
  if (status === 'inconsistent') return result.isStale ? 'stale' : status;
  if (result.reply !== 'ok') return hasTakenEffect(result) ? 'untold' : null;
  return isLoss(status) ? status : null;
};

/**
 * Derives the status, anomaly, harm and tone of a result. Undefined stands for a request that is not tracked. The
 * `tone` is only for ranking: views take their colour from `resultReportOf`.
 */
export const judgeRequestResult = (result: RequestResult | undefined): Judgement => {
  if (result === undefined)
    return { status: 'not-followed', anomaly: 'not-followed', harm: null, tone: 'neutral' };
  const harm = findHarm(result);
  const status = findStatus(result);
  // A write does not count as a success if it is unacknowledged and has also not reached all its replicas.
  const isSuccess = hasTakenEffect(result) && (result.reply === 'ok' || !result.isIncomplete);
  const tone = harm ? toneOfHarm(harm) : isSuccess ? 'good' : 'neutral';
  return { status, anomaly: findAnomaly(result, status), harm, tone };
};

/**
 * Whether two results of a request show the same status and harm at the servers. They may differ in which servers store
 * the request.
 */
export const hasSameStatus = (one: RequestResult, other: RequestResult): boolean =>
  findStatus(one) === findStatus(other) &&
  findHarm(one) === findHarm(other) &&
  one.isIncomplete === other.isIncomplete;

/** Whether two results are the same, apart from the client's reply and which servers are involved. */
export const isSameResult = (one: RequestResult, other: RequestResult): boolean =>
  one.effect === other.effect && one.value === other.value && findHarm(one) === findHarm(other);
