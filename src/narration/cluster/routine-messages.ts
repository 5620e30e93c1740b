import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';

/** Leaves out heartbeats and other routine messages that serve no request. */
export const withoutRoutineMessages = (
  protocol: Protocol,
  messages: readonly MessageInFlight[],
): readonly MessageInFlight[] =>
  messages.filter(({ message, operation }) => {
    const { family, isRoutine = family === 'heartbeat' } = protocol.describeMessage(message);
    // The kit's reliable channel acknowledges every message with `received`.
    if (message.type === 'received') return false;
    return !isRoutine || (operation !== null && family !== 'heartbeat');
  });
