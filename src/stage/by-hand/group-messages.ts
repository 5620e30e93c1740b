import { groupBy } from 'es-toolkit/array';
import type { ByHandMessage } from '../../narration/by-hand.ts';

/** A broadcast needs at least this many receivers to be shown as a single button. */
const MIN_CROWD = 3;

/** Identifies the broadcast of a message. The messages that one step sends with one label have the same key. */
export const broadcastIdOf = ({ label, message: { cause, from } }: ByHandMessage): string =>
  `${from} ${cause} ${label}`;

const isWaiting = ({ state }: ByHandMessage): boolean => state === 'waiting' || state === 'stale';

/**
 * Groups messages by the mark (button) that shows them, oldest first. A broadcast that no receiver answers is one mark.
 * Other waiting messages share one mark for each link. A lost or delivered message has a mark of its own.
 */
export const groupMessagesIntoButtons = (
  messages: readonly ByHandMessage[],
): readonly (readonly ByHandMessage[])[] => {
  const broadcasts = groupBy(messages.filter(isWaiting), broadcastIdOf);
  const onlyInforms = (broadcast: readonly ByHandMessage[] = []): boolean =>
    new Set(broadcast.map(({ message }) => message.to)).size >= MIN_CROWD &&
    broadcast.every(({ isAnswered }) => !isAnswered);
  const markOf = (each: ByHandMessage, index: number): string => {
    if (!isWaiting(each)) return `message ${index}`;
    return onlyInforms(broadcasts[broadcastIdOf(each)])
      ? `broadcast ${broadcastIdOf(each)}`
      : `link ${each.message.from} ${each.message.to}`;
  };
  return Object.values(groupBy(messages, markOf));
};
