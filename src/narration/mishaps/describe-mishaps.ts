import { formatDuration, formatServers } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { isLost } from './mishaps.ts';

const nameMessages = (protocol: Protocol, messages: readonly MessageInFlight[]): string => {
  const [senders = [], receivers = []] = (['from', 'to'] as const).map((end) =>
    inNodeOrder([...new Set(messages.map((each) => each[end]))]),
  );
  const labels = [
    ...new Set(messages.map(({ message }) => `“${protocol.describeMessage(message).label}”`)),
  ];
  const [from, to] = [formatServers(senders), formatServers(receivers)];
  if (messages.length === 1) return `${from}’s message ${labels[0]} to ${to}`;
  const ends =
    senders.length > 1 && receivers.length > 1
      ? `between ${formatServers(inNodeOrder([...new Set([...senders, ...receivers])]))}`
      : `from ${from} to ${to}`;
  return `${messages.length} messages ${ends}${labels.length <= 2 ? ` (${labels.join(', ')})` : ''}`;
};

/** Says what the network has done to messages, as a clause: `n4’s message “YES” to n1 was lost`. */
export const describeMishaps = (
  protocol: Protocol,
  messages: readonly MessageInFlight[],
): string => {
  const name = nameMessages(protocol, messages);
  const isOne = messages.length === 1;
  if (messages.every(isLost)) return `${name} ${isOne ? 'was' : 'were'} lost`;
  if (messages.some(isLost)) return `${name} were lost or delayed`;
  const time = formatDuration(
    Math.max(...messages.map((each) => each.arrivesAtMicros - each.sentAtMicros)),
  );
  return `${name} ${isOne ? 'takes' : 'take up to'} ${time} to arrive`;
};
