/**
 * Words the full reason for a timeout or delay. The search for a cause blames the fewest lost messages whose delivery
 * would have helped. A quorum could tolerate those alone, so the other losses and faults belong in the reason too.
 */

import { formatCount, formatWithVerb } from '../../kit/presentation/words.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { describePastMessageFaults, nameMessages } from './describe-message-faults.ts';
import { isLostAtRandom } from './message-faults.ts';

/**
 * Whether two messages are related: they serve the same request or, if there is none, `other` is to or from the server
 * that gathers votes in `round`.
 */
const areRelated = (one: MessageInFlight, other: MessageInFlight, round?: EventRecord): boolean =>
  one.operation === null
    ? round !== undefined &&
      other.cause >= round.index &&
      [other.from, other.to].some((id) => id === round.node)
    : one.operation === other.operation;

/**
 * Returns a clause that names the unreachable servers, which could otherwise have replaced the sender or receiver of a
 * lost message in a quorum.
 */
const describeAbsence = ({ log, world }: Lookahead, { from, to }: MessageInFlight): string => {
  if (!log.protocol.quorumPairing || ![from, to].every(isServerId)) return '';
  const absent = world.nodeIds.filter(
    (id) =>
      isServerId(id) &&
      (['down', 'paused'].includes(world.node(id).status) || world.isCut(from, id)),
  );
  return absent.length > 0 ? ` while ${formatWithVerb(absent, 'was', 'were')} unreachable` : '';
};

/** Returns the step that set a timer, if it sent a broadcast whose replies the timer awaited. */
const roundOf = ({ fromEvent, records }: Lookahead, step: EventRecord): EventRecord | undefined => {
  const setter = step.kind === 'timer' ? records[step.cause - fromEvent] : undefined;
  return setter && setter.sent.length > 1 ? setter : undefined;
};

/**
 * Returns a past-tense clause about the messages that are `blamed` for a step. It also counts the related losses before
 * the step, and names any unreachable servers.
 */
export const describeBlamedMessages = (
  lookahead: Lookahead,
  blamed: readonly MessageInFlight[],
  messageFaults: readonly MessageInFlight[],
  step: EventRecord,
): string => {
  const { protocol } = lookahead.log;
  const [first] = blamed;
  if (!first || !blamed.every(isLostAtRandom)) return describePastMessageFaults(protocol, blamed);
  const round = roundOf(lookahead, step);
  const { length } = messageFaults.filter(
    (each) =>
      isLostAtRandom(each) &&
      (each.diesAtMicros ?? 0) <= step.atMicros &&
      !blamed.includes(each) &&
      blamed.some((one) => areRelated(one, each, round)),
  );
  const losses =
    length > 0
      ? `${nameMessages(protocol, blamed)} and ${formatCount(length, 'other message')} were lost`
      : describePastMessageFaults(protocol, blamed);
  return first.operation === null && !round ? losses : losses + describeAbsence(lookahead, first);
};
