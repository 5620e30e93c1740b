import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Harm, RequestEffect } from '../../sim/protocol/phases.ts';

/** What is true of one request in the whole cluster. */
export interface RequestResult {
  /** What its client was told. */
  readonly reply: OperationRecord['outcome'];
  readonly effect: RequestEffect;
  /** The paper's word for the effect. It is only for display. */
  readonly label: string;
  /** The value that was read, decided or computed. Null for a plain write, and for a read that found none. */
  readonly value: string | null;
  /** The servers that store it; a paused one counts as running. Null if it leaves nothing to store, or that is unknown. */
  readonly holders: {
    readonly running: readonly NodeId[];
    readonly crashed: readonly NodeId[];
  } | null;
  /** The running servers that go on without it although they should have it. */
  readonly missing: readonly NodeId[];
  /** Set if a server that is down should also have it. */
  readonly isIncomplete?: true;
  /** Set for an open request whose attempts so far are discarded, or bound to be. */
  readonly needsRetry?: true;
  /** Set for a read that missed a newer value. */
  readonly isStale?: true;
  /** Set for a write that is done and still in a log, but whose value a later one has replaced. */
  readonly isOverwritten?: true;
  /** Set for a lost request whose holders will keep it. */
  readonly keepsCopies?: true;
  /** What a predicted loss depends on, to follow “if”: `n3 takes over`. */
  readonly lostIf?: string;
  /** Set if no running leader is about to bring that about, or if Durability still holds. */
  readonly isInDoubt?: true;
}

/** How good a result is. */
export type Tone = 'good' | 'neutral' | 'caution' | 'bad';

/** The tones, worst first. */
export const TONES: readonly Tone[] = ['bad', 'caution', 'neutral', 'good'];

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

/** Returns the tone in which a harm is shown. */
export const toneOfHarm = (harm: Harm): Tone => (harm === 'damage' ? 'bad' : 'caution');

/** What has become of a request at the servers, in no protocol's words and whatever its client was told. */
export type ResultStatus =
  | Exclude<RequestEffect, 'done' | 'superseded'>
  | 'applied'
  | 'overwritten'
  /** It has no future, but a running server still holds it, so a client may read it. */
  | 'will-be-lost'
  /** Some members have delivered a broadcast, and the others never will. */
  | 'missed'
  | 'not-followed';

/** How a client was misled. An `untold` request took effect without an acknowledgement. */
export type Anomaly =
  | 'stale'
  | 'inconsistent'
  | 'lost'
  | 'discarded'
  | 'will-be-lost'
  | 'untold'
  | 'not-followed';

interface Judgement {
  readonly status: ResultStatus;
  readonly anomaly: Anomaly | null;
  readonly harm: Harm | null;
  readonly tone: Tone;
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
export const isDropped = (result: RequestResult): boolean => isLoss(findStatus(result));

const findAnomaly = (result: RequestResult, status: ResultStatus): Anomaly | null => {
  if (result.reply === 'open') return null;
  if (status === 'inconsistent') return result.isStale ? 'stale' : status;
  if (result.reply !== 'ok') return hasTakenEffect(result) ? 'untold' : null;
  return isLoss(status) ? status : null;
};

/** Judges a result, or the lack of one. Its `tone` only ranks it: a view takes the colour from `reportOf`. */
export const judge = (result: RequestResult | undefined): Judgement => {
  if (result === undefined)
    return { status: 'not-followed', anomaly: 'not-followed', harm: null, tone: 'neutral' };
  const harm = findHarm(result);
  const status = findStatus(result);
  // A write that has reached neither all its replicas nor an acknowledgement is no success.
  const isSuccess = hasTakenEffect(result) && (result.reply === 'ok' || !result.isIncomplete);
  const tone = harm ? toneOfHarm(harm) : isSuccess ? 'good' : 'neutral';
  return { status, anomaly: findAnomaly(result, status), harm, tone };
};

/** Whether nothing has happened to a request at the servers between two of its results, except that its holders differ. */
export const hasSameStatus = (one: RequestResult, other: RequestResult): boolean =>
  findStatus(one) === findStatus(other) &&
  findHarm(one) === findHarm(other) &&
  one.isIncomplete === other.isIncomplete;

/** Whether two results are the same, apart from the client's reply and which servers are involved. */
export const isSameResult = (one: RequestResult, other: RequestResult): boolean =>
  one.effect === other.effect && one.value === other.value && findHarm(one) === findHarm(other);
