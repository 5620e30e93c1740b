import { inNodeOrder } from '../../kit/replica/quorum.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { withoutRoutineMessages } from './routine-messages.ts';

/** Returns a server's messages that are on their way to other servers. */
export const outgoingMessages = (world: WorldView, sender: NodeId): readonly MessageInFlight[] =>
  world
    .messages()
    .filter(
      ({ diesAtMicros, from, to }) =>
        from === sender && to !== sender && isServerId(to) && diesAtMicros === null,
    );

/** Returns the receivers of some messages, in order. */
export const receiversOf = (messages: readonly MessageInFlight[]): readonly NodeId[] =>
  inNodeOrder([...new Set(messages.map(({ to }) => to))]);

/** Returns the name of the latest of some messages without its payload, preferring one that is not routine: `COMMIT`. */
export const latestMessageName = (
  protocol: Protocol,
  messages: readonly MessageInFlight[],
): string => {
  const sorted = messages.toSorted((a, b) => b.sentAtMicros - a.sentAtMicros);
  const latest = withoutRoutineMessages(protocol, sorted)[0] ?? sorted[0];
  if (latest === undefined) return '';
  // A label may start with its group: `G1 AppendEntries`.
  const label = protocol.describeMessage(latest.message).label.replace(/^\p{Lu}[\d.]+:? /u, '');
  return (
    /^\p{L}{2}[\p{L}\d_-]*(?: \p{Lu}{2,}\b)*(?=[ (:,?]|$)/u.exec(label)?.[0] ?? latest.message.type
  );
};

/** Returns the actions that drop a server's outgoing messages, except those to the servers in `reached`. */
export const dropOutgoingMessages = (
  world: WorldView,
  sender: NodeId,
  reached: readonly NodeId[],
): readonly Intervention[] =>
  outgoingMessages(world, sender)
    .filter(({ to }) => !reached.includes(to))
    .map((message) => ({ kind: 'drop', message: messageIdOf(message) }));
