import { isServerId } from '../../../sim/data/identifiers.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { MessageTrace, TracedMessage } from './trace.ts';

/** The messages that are not routine. */
export interface NonRoutineMessages {
  /** Those that say something new. */
  readonly originals: ReadonlySet<TracedMessage>;
  /** Maps each of the others to the original that it repeats. */
  readonly repeats: ReadonlyMap<TracedMessage, TracedMessage>;
}

/** Returns whether a message is a reliable channel's receipt, which is no part of the protocol. */
export const isChannelAcknowledgement = ({ isRoutine, sent }: TracedMessage): boolean =>
  isRoutine === true && sent.message.type === 'received';

const isPeriodic = ({ family, isRoutine }: TracedMessage): boolean =>
  isRoutine ?? family === 'heartbeat';

/** Returns a key that a message shares with its retries. A campaign that fails again in a higher epoch is a retry too. */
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
 * Returns a message as the request that it repeats, if it only passes for a heartbeat. A worker that waits for
 * a lock sends ACQUIRE again and again. The stage draws those retries as quietly as heartbeats, but a diagram counts them.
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

/** Finds the new messages and their retries. Heartbeats count only if they have `keptType`, and acknowledgements if their cause does. */
export const classifyMessages = (
  { firstEvent, steps }: MessageTrace,
  keptType?: string,
): NonRoutineMessages => {
  const originals = new Set<TracedMessage>();
  const repeats = new Map<TracedMessage, TracedMessage>();
  const byKey = new Map<string, TracedMessage>();
  const requests = new Map<string, TracedMessage>();
  for (const { event, isFault, sends, trigger } of steps) {
    // A fault or a repair makes a retry worth drawing again.
    if (isFault) byKey.clear();
    const hasNewCause = event.kind === 'operation' || (trigger && originals.has(trigger));
    // A probe that another server has asked for is not periodic.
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
