import type { MessageId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';

/** Names messages for a menu, oldest first: `n1 → n2: ACCEPT (1, A)`. Repeated names are numbered. */
export const listMessageChoices = (
  protocol: Protocol,
  messages: readonly MessageInFlight[],
): readonly { readonly value: MessageId; readonly label: string }[] => {
  const counts = new Map<string, number>();
  return messages
    .toSorted(
      (a, b) =>
        a.sentAtMicros - b.sentAtMicros ||
        messageIdOf(a).localeCompare(messageIdOf(b), 'en', { numeric: true }),
    )
    .map((sent) => {
      const name = `${sent.from} → ${sent.to}: ${protocol.describeMessage(sent.message).label}`;
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return { value: messageIdOf(sent), label: count > 1 ? `${name}, no. ${count}` : name };
    });
};
