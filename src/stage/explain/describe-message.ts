import { isServerId } from '../../sim/data/identifiers.ts';
import type { MessageFamily } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';

const PURPOSES: Readonly<Record<MessageFamily, string>> = {
  data: 'a message that carries data, or asks for it',
  heartbeat: 'a routine message by which servers keep track of each other',
  vote: 'a message by which servers gather votes, promises or answers',
  acknowledgement: 'a reply that confirms or answers an earlier message',
  commit: 'a message that announces a decision',
  refusal: 'a message that rejects or cancels a request',
  client: 'a client’s request or its reply, passed between servers',
};

/** Says what kind of message this is, in words that can follow a colon. */
export const describeMessagePurpose = (
  protocol: Protocol,
  { from, message, to }: MessageInFlight,
): string => {
  if (!isServerId(from)) return 'a client’s request';
  return isServerId(to)
    ? PURPOSES[protocol.describeMessage(message).family]
    : 'a server’s reply to a client';
};
