import type { MessageId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type EventRecord, type InterventionRecord, messageIdOf } from '../../sim/run/record.ts';
import { copiesInMessage } from '../cluster/copies.ts';
import { type NarrationStop, UNMARKED_STOP_DEFAULTS } from '../model/stop.ts';
import { mergeStopSubjects } from '../model/subjects.ts';
import { describeMessageLoss } from '../text/events.ts';
import { nameMessage } from '../text/message-name.ts';
import { describeReceiverReaction } from './reaction.ts';

/**
 * Lists the messages that an action has targeted, and whose arrival therefore deserves a caption. For a duplication,
 * that is both the copy and the original.
 */
export const messagesAffectedByAction = ({
  entry: { intervention },
  touched,
}: InterventionRecord): readonly MessageId[] =>
  touched && 'message' in intervention
    ? [...new Set([intervention.message, messageIdOf(touched)])]
    : [];

/**
 * Returns the stop (a moment at which Next pauses) for the arrival or loss of a message that was delayed, duplicated or
 * delivered by hand.
 */
export const messageArrivalStop = (
  protocol: Protocol,
  record: Extract<EventRecord, { readonly kind: 'deliver' | 'lost' }>,
  action: InterventionRecord,
): NarrationStop<'arrival'> => {
  const { atMicros, index, message } = record;
  const { copy, from, to } = message;
  const noun =
    copy > 0 ? 'duplicate of' : action.entry.intervention.kind === 'delay' ? 'delayed' : 'message';
  const name = `The ${noun} “${nameMessage(protocol, message.message)}” from ${from}`;
  const sentence =
    record.kind === 'lost'
      ? `${name} never reaches ${to}: ${describeMessageLoss(record.reason)}.`
      : `${name} reaches ${to}.`;
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'arrival',
    atMicros,
    beganAtMicros: atMicros,
    event: index,
    node: to,
    text:
      record.kind === 'lost'
        ? sentence
        : `${sentence} ${describeReceiverReaction(protocol, record)}`,
    subject: {
      nodes: [to, from],
      keys: [
        ...new Set(copiesInMessage(protocol, message.message).flatMap(({ key }) => key ?? [])),
      ],
      messages: [message],
    },
    arrival: { message: messageIdOf(message), event: index, actionEvent: action.index, sentence },
  };
};

/**
 * Merges a message's arrival and the step that it completes into one stop. If the step is a phase, its caption replaces
 * the description of the receiver's reaction. A step that is only a note adds no text.
 */
export const mergeArrivalIntoStep = (
  stop: NarrationStop<'arrival'>,
  step: NarrationStop,
): NarrationStop => {
  const { arrival, subject } = stop;
  if (step.type !== 'phase')
    return { ...stop, kind: step.kind, label: step.label, proof: step.proof };
  return {
    ...step,
    arrival,
    text: `${arrival.sentence} ${step.text}`,
    subject: mergeStopSubjects(step.subject, { nodes: subject.nodes, keys: subject.keys }),
  };
};
