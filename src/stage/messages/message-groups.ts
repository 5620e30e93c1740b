import { type LinkKey, linkKey } from '../../narration/cluster.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';

/** Messages on the same link at nearly the same time, drawn as one symbol with a count. */
export interface MessageGroup {
  /** An identifier that stays the same while the group is in flight, even as messages join or arrive. */
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** In order of arrival. */
  readonly members: readonly MessageInFlight[];
  /** The members' mean send and arrival times. The group moves like a single message with these times. */
  readonly sentAtMicros: Micros;
  readonly arrivesAtMicros: Micros;
}

/** The messages in flight, split into individual ones and groups. */
export interface GroupedMessagesInFlight {
  readonly singles: readonly MessageInFlight[];
  readonly groups: readonly MessageGroup[];
}

/** Above this many messages in flight, all are drawn as small shapes in a few batched paths. */
export const MAX_INDIVIDUAL_MESSAGES = 120;
/** Above this many messages in one direction of a link, they are grouped. */
export const MAX_MESSAGES_PER_LINK = 6;
/** The messages of a group are at most `1 / PARTS_OF_WAY` of the lane apart. */
const PARTS_OF_WAY = 6;

/**
 * Returns whether a message may be grouped. The selected message, delayed messages and those about to be lost are never
 * grouped.
 */
const joins = (message: MessageInFlight, chosen: MessageId | null): boolean =>
  message.diesAtMicros === null &&
  message.delayed === undefined &&
  (chosen === null || messageIdOf(message) !== chosen);

/**
 * Returns the length of the time window within which a group's messages arrive. It is a power of two, so that it is
 * stable under small changes in traffic.
 */
const windowMicros = (messages: readonly MessageInFlight[]): number => {
  let total = 0;
  for (const { sentAtMicros, arrivesAtMicros } of messages) total += arrivesAtMicros - sentAtMicros;
  const wanted = total / messages.length / PARTS_OF_WAY;
  return wanted < 1 ? 1 : 2 ** Math.floor(Math.log2(wanted));
};

const mean = (messages: readonly MessageInFlight[], of: 'sentAtMicros' | 'arrivesAtMicros') =>
  messages.reduce((sum, message) => sum + message[of], 0) / messages.length;

/**
 * Groups messages by link and arrival time. A message stays in the same group throughout its flight,
 * and `chosen` is never grouped.
 */
export const groupMessagesInFlight = (
  messages: readonly MessageInFlight[],
  chosen: MessageId | null,
): GroupedMessagesInFlight => {
  if (messages.length <= MAX_MESSAGES_PER_LINK || messages.length > MAX_INDIVIDUAL_MESSAGES)
    return { singles: messages, groups: [] };
  const byLink = new Map<LinkKey, MessageInFlight[]>();
  for (const message of messages) {
    const key = linkKey(message.from, message.to);
    const others = byLink.get(key);
    if (others === undefined) byLink.set(key, [message]);
    else others.push(message);
  }
  const crowded = [...byLink].filter(([, here]) => here.length > MAX_MESSAGES_PER_LINK);
  if (crowded.length === 0) return { singles: messages, groups: [] };

  const window = windowMicros(messages);
  const singles: MessageInFlight[] = [];
  const groups: MessageGroup[] = [];
  for (const here of byLink.values())
    if (here.length <= MAX_MESSAGES_PER_LINK) singles.push(...here);
  for (const [link, here] of crowded) {
    const together = new Map<number, MessageInFlight[]>();
    for (const message of here) {
      if (!joins(message, chosen)) {
        singles.push(message);
        continue;
      }
      const turn = Math.floor(message.arrivesAtMicros / window);
      const others = together.get(turn);
      if (others === undefined) together.set(turn, [message]);
      else others.push(message);
    }
    for (const [turn, members] of together) {
      const [first] = members;
      if (first === undefined) continue;
      if (members.length === 1) {
        singles.push(first);
        continue;
      }
      members.sort((one, other) => one.arrivesAtMicros - other.arrivesAtMicros);
      groups.push({
        key: `${link}@${turn * window}`,
        from: first.from,
        to: first.to,
        members,
        sentAtMicros: mean(members, 'sentAtMicros'),
        arrivesAtMicros: mean(members, 'arrivesAtMicros'),
      });
    }
  }
  return { singles, groups };
};
