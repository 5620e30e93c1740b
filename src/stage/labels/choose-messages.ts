import type { StopSubject } from '../../scenario/stories/subject.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Pointer } from '../../sim/scenario/scenario.ts';
import { stemsOf } from '../../text/name-tokens.ts';

/** More labels than this cannot be read at a glance. */
const MAX_LABELS = 5;
/** With more candidates than this, a message is left out if a later one of the same type is on the same link. */
const MAX_WITH_EARLIER = 12;

const isPointedAt = (message: MessageInFlight, pointer: Pointer): boolean => {
  const ends = [message.from, message.to];
  if (pointer.kind === 'link') return ends.includes(pointer.from) && ends.includes(pointer.to);
  return 'node' in pointer && ends.includes(pointer.node);
};

/**
 * Chooses the messages that get an arrow and a label, in a story or between narrated stops. Messages that the author's
 * caption names or points at come first. Routine messages such as heartbeats are chosen only if the author names them
 * or, with `allowsRoutine`, if nothing else is in flight.
 */
export const chooseMessagesToLabel = (
  messages: readonly MessageInFlight[],
  { describeMessage }: Pick<Protocol, 'describeMessage'>,
  { nodes, words }: StopSubject,
  pointers: readonly Pointer[],
  allowsRoutine: boolean,
): readonly MessageInFlight[] => {
  const stems = new Set(words);
  const pointedIds = pointers.flatMap((each) => (each.kind === 'message' ? [each.message] : []));
  const isFocused = pointers.some(({ kind }) => kind !== 'panel' && kind !== 'line');
  const all = messages.map((message) => {
    const { label, family, isRoutine = family === 'heartbeat' } = describeMessage(message.message);
    const isExact = pointedIds.length > 0 && pointedIds.includes(messageIdOf(message));
    const isNear = pointedIds.length === 0 && pointers.some((each) => isPointedAt(message, each));
    const isNamed = stemsOf(label).some(
      (stem) => stems.has(stem) || stems.has(stem.replace(/=.*/, '')),
    );
    const hasNamedEnd = nodes.includes(message.from) || nodes.includes(message.to);
    return {
      message,
      label,
      isRoutine: isRoutine && !isExact && !(isNamed && (hasNamedEnd || nodes.length === 0)),
      isSubject: isExact || isNear || isNamed,
      rank:
        8 * Number(isExact) +
        4 * Number(isNamed) +
        2 * Number(isNear || hasNamedEnd) +
        Number(message.diesAtMicros === null),
    };
  });
  const relevant = isFocused ? all.filter(({ isSubject }) => isSubject) : all;
  const notable = relevant.filter(({ isRoutine }) => !isRoutine);
  const candidates = notable.length > 0 || !allowsRoutine ? notable : relevant;
  const isSuperseded = ({ from, to, message, sequence }: MessageInFlight): boolean =>
    candidates.some(
      ({ message: other }) =>
        other.from === from &&
        other.to === to &&
        other.message.type === message.type &&
        other.sequence > sequence,
    );
  const ranked = candidates
    .filter(({ message }) => candidates.length <= MAX_WITH_EARLIER || !isSuperseded(message))
    .sort((a, b) => b.rank - a.rank);
  const labels = [...new Set(ranked.map(({ label }) => label))].slice(0, MAX_LABELS);
  return ranked.filter(({ label }) => labels.includes(label)).map(({ message }) => message);
};

/**
 * Returns the messages that a caption is about and that have been sent by now. A message that was lost on its way,
 * other than at a cut link, is left out.
 */
export const sentMessagesOfStop = (
  { messages }: StopSubject,
  inFlight: readonly MessageInFlight[],
  nowMicros: number,
): readonly MessageInFlight[] => {
  const byId = new Map(inFlight.map((each) => [messageIdOf(each), each]));
  return messages.flatMap(
    (each) =>
      byId.get(messageIdOf(each)) ??
      (each.sentAtMicros < nowMicros && (each.lossReason ?? 'cut') === 'cut' ? each : []),
  );
};
