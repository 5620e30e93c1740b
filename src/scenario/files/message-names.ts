import type { PseudocodeBlock } from '../../kit/algorithm/listing.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { findName, foldName } from '../../story/names.ts';
import { messageTypes } from './find-problems.ts';

/** A message's name begins with a capital or a digit, and may go on in capitals: `Vote`, `2a`, `ACK-E`, `IN DOUBT`. */
const NAME = /(?:^on|,| or) ([A-Z\d][\w-]+(?: [A-Z]{2,})*)/g;

/** Pairs the names in a handler's heading with its types: `on ACK or VALUE(v)  @on writeAck readReply`. */
const listNames = ({
  heading,
  triggers,
}: PseudocodeBlock): readonly { name: string; type: string }[] => {
  const matches = [...heading.text.replace(/\(.*?\)/g, '').matchAll(NAME)];
  const types = [...new Set(triggers.map(({ event }) => event))].filter(
    (type) => type !== 'request',
  );
  return matches.flatMap(([, name = ''], index) =>
    types
      .filter((_, position) => matches.length !== types.length || position === index)
      .map((type) => ({ name: foldName(name), type })),
  );
};

/**
 * Returns the message types by the names that the pseudocode gives them, such as `record` for ABD's STORE. A name
 * must mean exactly one type and all of it, which Raft's Ack and Reject do not. The name of a type keeps its meaning.
 */
export const loadMessageNames = async (
  protocol: Protocol,
): Promise<ReadonlyMap<string, string>> => {
  // A mistake in a user's pseudocode is reported where that is shown, and must not stop a story.
  const pairs = (await loadListing(protocol).catch(() => null))?.flatMap(listNames) ?? [];
  const listed = pairs
    .filter(({ name, type }) =>
      pairs.every((other) => (other.name === name) === (other.type === type)),
    )
    .map(({ name, type }) => [name, type] as const);
  return new Map(
    [...listed, ...Object.entries(protocol.storyWords?.messageLabels ?? {})]
      .filter(([name]) => findName(name, messageTypes(protocol)) === undefined)
      .map(([name, type]) => [foldName(name), type]),
  );
};
