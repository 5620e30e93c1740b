import type { MessageId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { type EventRecord, messageIdOf } from '../../sim/run/record.ts';
import { originOf } from './columns.ts';
import type { PlacedMessage } from './steps.ts';

/**
 * Finds the retries that changed nothing, and maps each to the message that it repeats. Such a retry follows from a timer,
 * has the content and fate of a message since the last action, and causes only other repeats.
 */
export const findRepeats = (
  events: readonly EventRecord[],
  messages: ReadonlyMap<MessageId, PlacedMessage>,
): ReadonlyMap<MessageId, MessageId> => {
  const repeats = new Map<MessageId, MessageId>();
  const originals = new Map<string, PlacedMessage[]>();
  const causes = new Map<MessageId, MessageId | undefined>();
  const delivered = new Map<number, MessageId>();
  for (const event of events) {
    if (event.kind === 'intervention') originals.clear();
    if (event.kind === 'deliver') delivered.set(event.index, messageIdOf(event.message));
    const cause = delivered.get(originOf(event));
    for (const sent of event.sent) {
      const id = messageIdOf(sent);
      const placed = messages.get(id);
      if (placed === undefined) continue;
      causes.set(id, cause);
      const key = `${sent.from} ${sent.to} ${sent.message.type}`;
      const earlier = originals.get(key) ?? [];
      const isInFlight = placed.end === null;
      const original = earlier.find(
        (each) =>
          // The first retry is drawn while it is in flight, because a caption may tell it.
          (isInFlight
            ? [...repeats.values()].includes(messageIdOf(each.sent))
            : each.isLost === placed.isLost) && isSameValue(each.sent.message, sent.message),
      );
      if (original && (cause === undefined || repeats.has(cause)))
        repeats.set(id, messageIdOf(original.sent));
      else originals.set(key, [...earlier, placed]);
    }
  }
  for (const [id, cause] of [...causes].reverse())
    if (cause !== undefined && !repeats.has(id)) repeats.delete(cause);
  return repeats;
};

/** Returns, for each step, how often its most repeated message was sent. */
export const countRounds = (
  phases: readonly string[],
  messages: ReadonlyMap<MessageId, PlacedMessage>,
  repeats: ReadonlyMap<MessageId, MessageId>,
): readonly number[] => {
  const rounds = phases.map(() => 1);
  const counts = new Map<MessageId, number>();
  for (const id of repeats.values()) counts.set(id, (counts.get(id) ?? 1) + 1);
  for (const [id, { step }] of messages)
    rounds[step] = Math.max(rounds[step] ?? 1, counts.get(id) ?? 1);
  return rounds;
};
