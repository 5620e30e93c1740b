/** A search blames the fewest messages that would have helped. A quorum tolerates those, so the other faults are part of the reason. */

import { formatCount, formatWithVerb } from '../../kit/presentation/words.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Forecast } from '../forecast/forecast.ts';
import { nameMessages, recallMishaps } from './describe-mishaps.ts';
import { isLost } from './mishaps.ts';

/** Whether two messages served one request. Without a request, any exchange of a server that gathers votes counts. */
const areRelated = (one: MessageInFlight, other: MessageInFlight, round?: EventRecord): boolean =>
  one.operation === null
    ? round !== undefined &&
      other.cause >= round.index &&
      [other.from, other.to].some((id) => id === round.node)
    : one.operation === other.operation;

/** Names the servers that could not have stood in for the ends of a lost message. */
const describeAbsence = ({ log, world }: Forecast, { from, to }: MessageInFlight): string => {
  if (!log.protocol.quorumPairing || ![from, to].every(isServerId)) return '';
  const absent = world.nodeIds.filter(
    (id) =>
      isServerId(id) &&
      (['down', 'paused'].includes(world.node(id).status) || world.isCut(from, id)),
  );
  return absent.length > 0 ? ` while ${formatWithVerb(absent, 'was', 'were')} unreachable` : '';
};

/** Returns the step that set a timer, if it sent a broadcast whose replies the timer awaited. */
const roundOf = ({ fromEvent, records }: Forecast, step: EventRecord): EventRecord | undefined => {
  const setter = step.kind === 'timer' ? records[step.cause - fromEvent] : undefined;
  return setter && setter.sent.length > 1 ? setter : undefined;
};

/** Recalls the messages that are `blamed` for a step as a clause, with the related losses before it and any absent servers. */
export const recallWholeReason = (
  forecast: Forecast,
  blamed: readonly MessageInFlight[],
  mishaps: readonly MessageInFlight[],
  step: EventRecord,
): string => {
  const { protocol } = forecast.log;
  const [first] = blamed;
  if (!first || !blamed.every(isLost)) return recallMishaps(protocol, blamed);
  const round = roundOf(forecast, step);
  const { length } = mishaps.filter(
    (each) =>
      isLost(each) &&
      (each.diesAtMicros ?? 0) <= step.atMicros &&
      !blamed.includes(each) &&
      blamed.some((one) => areRelated(one, each, round)),
  );
  const losses =
    length > 0
      ? `${nameMessages(protocol, blamed)} and ${formatCount(length, 'other message')} were lost`
      : recallMishaps(protocol, blamed);
  return first.operation === null && !round ? losses : losses + describeAbsence(forecast, first);
};
