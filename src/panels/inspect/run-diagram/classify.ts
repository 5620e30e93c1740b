import { isServerId } from '../../../sim/data/identifiers.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { MessageTrace, TracedMessage } from './trace.ts';

/** A trace's messages other than routine ones such as heartbeats, divided into originals and retries. */
export interface NonRoutineMessages {
  /** The messages that do not repeat an earlier one. */
  readonly originals: ReadonlySet<TracedMessage>;
  /** Maps each retry to the original that it repeats. */
  readonly repeats: ReadonlyMap<TracedMessage, TracedMessage>;
}

/** Returns whether a message is a reliable channel's delivery receipt, which is not part of the protocol itself. */
export const isChannelAcknowledgement = ({ isRoutine, sent }: TracedMessage): boolean =>
  isRoutine === true && sent.message.type === 'received';

const isPeriodic = ({ family, isRoutine }: TracedMessage): boolean =>
  isRoutine ?? family === 'heartbeat';

/**
 * Returns a key that is equal for a message and its retries. The key of a vote or an acknowledgement ignores the epoch
 * (term, view or ballot), so an election that is repeated in a higher epoch counts as a retry.
 */
const retryKeyOf = (message: TracedMessage): string => {
  const { epoch, family, isLost, label, sent } = message;
  const ignoresEpoch = family === 'vote' || family === 'acknowledgement';
  const content = ignoresEpoch ? label.replace(`${epoch}`, '') : `${label} ${epoch}`;
  return [
    sent.from,
    sent.to,
    family === 'heartbeat' && isPeriodic(message) ? sent.message.type : content,
    family === 'client' && sent.operation,
    isLost,
  ].join();
};

const requestKeyOf = ({ label, sent }: TracedMessage): string =>
  [sent.from, sent.to, sent.message.type, label].join();

/**
 * If a message that is classed as a heartbeat really repeats an earlier request, returns it with that request's family.
 * For example, a worker that waits for a lock resends ACQUIRE. The stage draws those retries as faintly as heartbeats,
 * but the diagram must count them.
 */
const asRequest = (
  message: TracedMessage,
  requests: ReadonlyMap<string, TracedMessage>,
): TracedMessage => {
  const isTimed = message.family === 'heartbeat' && message.step.event.kind === 'timer';
  const request = isTimed ? requests.get(requestKeyOf(message)) : undefined;
  return request ? { ...message, family: request.family } : message;
};

/** Returns whether a server sends a message again while its first copy is still in flight. */
export const isRedundantRetransmission = (
  { sent, step }: TracedMessage,
  original: TracedMessage,
): boolean =>
  isServerId(sent.to) &&
  original.endEvent > step.event.index &&
  isSameValue(original.sent.message, sent.message);

/**
 * Classifies a trace's messages as originals and retries, leaving out routine ones. A heartbeat is included only if its
 * type is `keptType`, and an acknowledgement only if the message that caused it is included.
 */
export const classifyMessages = (
  { firstEvent, steps }: MessageTrace,
  keptType?: string,
): NonRoutineMessages => {
  const originals = new Set<TracedMessage>();
  const repeats = new Map<TracedMessage, TracedMessage>();
  const byKey = new Map<string, TracedMessage>();
  const requests = new Map<string, TracedMessage>();
  for (const { event, isFault, sends, trigger } of steps) {
    // After a fault or a repair, forget earlier messages, so that the next retry counts as an original and is drawn.
    if (isFault) byKey.clear();
    const hasNewCause = event.kind === 'operation' || (trigger && originals.has(trigger));
    // True if the step sends a single message because another server asked for it. A probe sent in this way does not
    // count as periodic.
    const isRequested =
      hasNewCause &&
      sends.length === 1 &&
      trigger &&
      trigger.family !== 'acknowledgement' &&
      !isPeriodic(trigger);
    for (const message of sends) {
      const described = asRequest(message, requests);
      if (message.family === 'vote') requests.set(requestKeyOf(message), message);
      const isRoutine =
        message.family === 'acknowledgement' && trigger
          ? !hasNewCause && !repeats.has(trigger)
          : isPeriodic(described) &&
            !isRequested &&
            !(message.sent.message.type === keptType && event.index >= firstEvent);
      if (isRoutine || isChannelAcknowledgement(message) || message.endEvent < firstEvent) continue;
      const key = retryKeyOf(described);
      const original = byKey.get(key);
      if (original && (!hasNewCause || isRedundantRetransmission(message, original)))
        repeats.set(message, original);
      else {
        byKey.set(key, message);
        originals.add(message);
      }
    }
  }
  return { originals, repeats };
};
