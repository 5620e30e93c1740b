import type { Position } from '../../check/replicas/difference.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { Claim } from '../model/claim.ts';
import type { Stop } from '../model/stop.ts';

/** Identifies a result, whichever sentence tells it. */
export type Topic = string;

/** Returns the topic of each kind of result that two sentences can tell. */
export const topicOf = {
  reply: ({ id }: OperationRecord): Topic => `reply ${id}`,
  violation: ({ propertyId }: Stop): Topic => `violation ${propertyId}`,
  conflict: ({ kind, name }: Position): Topic => `conflict ${kind} ${name}`,
  siblings: (key: string, count = 2): Topic => `siblings ${count} ${key}`,
  /** Damage that outlasts a repair, or returns after one, is news again. */
  damage: ({ kind, nodes, value }: Claim, lastRepair: Stop | undefined): Topic =>
    JSON.stringify(['damage', kind, nodes, value, lastRepair?.atMicros]),
};

/** One way to tell a result. */
export interface Wording {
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
}

/** An action or a result, as Play words it. */
export interface Bulletin extends Wording {
  readonly stop: Stop;
  /** What to say instead of a repetition, best first. */
  readonly alternatives?: readonly Wording[];
  /** Set for a conflict or siblings: what it says that each server holds. */
  readonly holdings?: readonly string[];
}

/** Returns everything that a bulletin tells. */
export const topicsIn = ({ implies = [], topics = [] }: Wording): readonly Topic[] => [
  ...topics,
  ...implies,
];

/** Words a bulletin so that it repeats nothing. Returns null if it has nothing new to say. */
export const withoutRepetition = (
  bulletin: Bulletin,
  told: ReadonlySet<Topic>,
): Bulletin | null => {
  const isNew = ({ topics = [] }: Wording): boolean => !topics.some((topic) => told.has(topic));
  if (isNew(bulletin)) return bulletin;
  const { alternatives = [], stop } = bulletin;
  const wording = alternatives.find(isNew);
  return wording ? { ...wording, stop, alternatives } : null;
};
