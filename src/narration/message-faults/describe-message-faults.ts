import { formatDuration, formatServers } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { nameMessage } from '../text/message-name.ts';
import { isLostAtRandom } from './message-faults.ts';

/** Names some messages by their senders, receivers and labels: `n4’s message “YES” to n1`. */
export const nameMessages = (protocol: Protocol, messages: readonly MessageInFlight[]): string => {
  const [senders = [], receivers = []] = (['from', 'to'] as const).map((end) =>
    inNodeOrder([...new Set(messages.map((each) => each[end]))]),
  );
  const labels = [...new Set(messages.map(({ message }) => `“${nameMessage(protocol, message)}”`))];
  const [from, to] = [formatServers(senders), formatServers(receivers)];
  if (messages.length === 1) return `${from}’s message ${labels[0]} to ${to}`;
  const ends =
    senders.length > 1 && receivers.length > 1
      ? `between ${formatServers(inNodeOrder([...new Set([...senders, ...receivers])]))}`
      : `from ${from} to ${to}`;
  return `${messages.length} messages ${ends}${labels.length <= 2 ? ` (${labels.join(', ')})` : ''}`;
};

/**
 * Returns a past-tense clause that says what the network did to some messages: `n4’s message “YES” to n1 was delayed`.
 */
export const describePastMessageFaults = (
  protocol: Protocol,
  messages: readonly MessageInFlight[],
): string => {
  const name = nameMessages(protocol, messages);
  const verb = messages.length === 1 ? 'was' : 'were';
  if (messages.every(isLostAtRandom)) return `${name} ${verb} lost`;
  return `${name} ${verb} ${messages.some(isLostAtRandom) ? 'lost or delayed' : 'delayed'}`;
};

/**
 * Returns a clause that says what the network is doing to some messages. Messages that are only late are still in
 * flight, so it says how long they take.
 */
export const describeMessageFaults = (
  protocol: Protocol,
  messages: readonly MessageInFlight[],
): string => {
  if (messages.some(isLostAtRandom)) return describePastMessageFaults(protocol, messages);
  const time = formatDuration(
    Math.max(...messages.map((each) => each.arrivesAtMicros - each.sentAtMicros)),
  );
  const verb = messages.length === 1 ? 'takes' : 'take up to';
  return `${nameMessages(protocol, messages)} ${verb} ${time} to arrive`;
};
