import type { ReplicaDifferencePosition } from '../../check/replicas/difference.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { CaptionClaim } from './claim.ts';
import type { NarrationStop, PlayStep } from './stop.ts';

/**
 * A topic: a key that identifies a result regardless of the sentence that reports it, so that Play reports it only
 * once.
 */
export type Topic = string;

/** Functions that return the topic for each kind of result that more than one sentence can report. */
export const topicOf = {
  reply: ({ id }: OperationRecord): Topic => `reply ${id}`,
  violation: ({ propertyId }: NarrationStop): Topic => `violation ${propertyId}`,
  conflict: ({ kind, name }: ReplicaDifferencePosition): Topic => `conflict ${kind} ${name}`,
  siblings: (key: string, count = 2): Topic => `siblings ${count} ${key}`,
  splitBrain: 'split brain',
  loss: (id: OperationId): Topic => `loss ${id}`,
};

/** A Play caption: an action or a result, as Play words it. */
export interface PlayCaption {
  readonly stop: NarrationStop;
  readonly text: string;
  /** How serious the news is: 0 for an ordinary result, and higher for a more serious one. */
  readonly gravity: number;
  /** The request whose result this caption reports. */
  readonly request?: OperationRecord | undefined;
  /** For an ending (the last stop after an action), the main claim that this caption reports. */
  readonly claim?: CaptionClaim | undefined;
  /** The caption's main topics. It counts as a repetition if any of them has been shown. */
  readonly topics?: readonly Topic[];
  /** The topics of the lesser results that this caption mentions in passing. */
  readonly implies?: readonly Topic[];
  /**
   * For an ending that adds nothing to a reply, that reply's topic. The ending then does not replace the reply's
   * caption.
   */
  readonly echoes?: Topic;
  /** True for an ending whose caption Play shows again after any later news. */
  readonly hasLastWord?: boolean;
  /** Set if the caption describes a step of the protocol. Steps are shown in order, and the clock waits for them. */
  readonly step?: PlayStep['role'];
  readonly lesson?: PlayStep['lesson'];
  /** For a conflict or siblings, one key for each server that the caption names, which says what that server stores. */
  readonly holdings?: readonly string[];
}

/** Returns all the topics that a Play caption covers, including those mentioned in passing. */
export const topicsIn = ({ implies = [], topics = [] }: PlayCaption): readonly Topic[] => [
  ...topics,
  ...implies,
];

/** Whether none of a Play caption's main topics is among those already shown (`told`). */
export const isUntold = ({ topics = [] }: PlayCaption, told: ReadonlySet<Topic>): boolean =>
  !topics.some((topic) => told.has(topic));
