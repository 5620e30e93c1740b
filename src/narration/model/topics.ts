import type { ReplicaDifferencePosition } from '../../check/replicas/difference.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { CaptionClaim } from './claim.ts';
import type { NarrationStop, StepCaptionedByPlay } from './stop.ts';

/**
 * A topic: a key that identifies a result regardless of the sentence that reports it, so that Play reports it only
 * once.
 */
export type CaptionTopic = string;

/** Functions that return the topic for each kind of result that more than one sentence can report. */
export const captionTopicOf = {
  reply: ({ id }: OperationRecord): CaptionTopic => `reply ${id}`,
  violation: ({ propertyId }: NarrationStop): CaptionTopic => `violation ${propertyId}`,
  conflict: ({ kind, name }: ReplicaDifferencePosition): CaptionTopic => `conflict ${kind} ${name}`,
  siblings: (key: string, count = 2): CaptionTopic => `siblings ${count} ${key}`,
  splitBrain: 'split brain',
  loss: (id: OperationId): CaptionTopic => `loss ${id}`,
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
  readonly topics?: readonly CaptionTopic[];
  /** The topics of the lesser results that this caption mentions in passing. */
  readonly implies?: readonly CaptionTopic[];
  /**
   * For an ending that adds nothing to a reply, that reply's topic. The ending then does not replace the reply's
   * caption.
   */
  readonly echoes?: CaptionTopic;
  /** True for an ending whose caption Play shows again after any later news. */
  readonly hasLastWord?: boolean;
  /** Set if the caption describes a step of the protocol. Steps are shown in order, and the clock waits for them. */
  readonly step?: StepCaptionedByPlay['role'];
  readonly lesson?: StepCaptionedByPlay['lesson'];
  /** For a conflict or siblings, one key for each server that the caption names, which says what that server stores. */
  readonly holdings?: readonly string[];
}

/** Returns all the topics that a Play caption covers, including those mentioned in passing. */
export const captionTopicsIn = ({
  implies = [],
  topics = [],
}: PlayCaption): readonly CaptionTopic[] => [...topics, ...implies];

/** Whether none of a Play caption's main topics is among those already shown (`told`). */
export const hasOnlyNewTopics = (
  { topics = [] }: PlayCaption,
  told: ReadonlySet<CaptionTopic>,
): boolean => !topics.some((topic) => told.has(topic));
