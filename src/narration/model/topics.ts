import type { Position } from '../../check/replicas/difference.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Claim } from './claim.ts';
import type { PlayStep, Stop } from './stop.ts';

/** Identifies a result, whichever sentence tells it. */
export type Topic = string;

/** Returns the topic of each kind of result that two sentences can tell. */
export const topicOf = {
  reply: ({ id }: OperationRecord): Topic => `reply ${id}`,
  violation: ({ propertyId }: Stop): Topic => `violation ${propertyId}`,
  conflict: ({ kind, name }: Position): Topic => `conflict ${kind} ${name}`,
  siblings: (key: string, count = 2): Topic => `siblings ${count} ${key}`,
  splitBrain: 'split brain',
  loss: (id: OperationId): Topic => `loss ${id}`,
};

/** An action or a result, as Play words it. */
export interface Bulletin {
  readonly stop: Stop;
  readonly text: string;
  /** 0 for an ordinary result, and more for a graver one. */
  readonly gravity: number;
  /** The request whose result it tells. */
  readonly request?: OperationRecord | undefined;
  /** The claim of an ending that it tells. */
  readonly claim?: Claim | undefined;
  /** It is a repetition if any of these has been told. */
  readonly topics?: readonly Topic[];
  /** The lesser results that it tells in passing. */
  readonly implies?: readonly Topic[];
  /** Set for an ending that adds nothing to this reply, and so does not replace its caption. */
  readonly echoes?: Topic;
  /** Set for an ending to which Play returns after any later news. */
  readonly hasLastWord?: boolean;
  /** Set for a step of the protocol. Those are told in order, and the clock waits for them. */
  readonly step?: PlayStep['role'];
  readonly lesson?: PlayStep['lesson'];
  /** Set for a conflict or siblings: what it says that each server holds. */
  readonly holdings?: readonly string[];
}

/** Returns everything that a bulletin tells. */
export const topicsIn = ({ implies = [], topics = [] }: Bulletin): readonly Topic[] => [
  ...topics,
  ...implies,
];

/** Whether a bulletin tells nothing that has been told. */
export const isUntold = ({ topics = [] }: Bulletin, told: ReadonlySet<Topic>): boolean =>
  !topics.some((topic) => told.has(topic));
